package render

import (
	"bytes"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/firstline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// firstLinePointer ends the path of a document's first line: a leading comment that has meaning, such
// as #cloud-config. No key can produce this path, because ~ is escaped in keys.
const firstLinePointer = "/~first-line"

func (e Entry) isFirstLine() bool { return strings.HasSuffix(e.Path, firstLinePointer) }

// firstLineAbove returns the significant comment above the document whose content starts at
// contentLine, counted from 1.
func firstLineAbove(lines [][]byte, contentLine int, isFirstDocument bool) string {
	above := lines[:max(0, min(contentLine-1, len(lines)))]
	if !isFirstDocument {
		marker := len(above) - 1
		for marker > 0 && !bytes.HasPrefix(above[marker], []byte("---")) {
			marker--
		}
		above = above[max(0, marker):]
	}
	return firstline.Of(bytes.Join(above, nil))
}

// withoutFirstLines returns the rendered output hashed without first lines. Earlier releases hashed it that
// way, so this is what the fingerprints in their RenderPin files must be compared with.
func (s *Side) withoutFirstLines() *Side {
	if !s.hasFirstLines() {
		return s
	}
	outputs := slices.Clone(s.Outputs)
	for i := range outputs {
		outputs[i].mayHaveFirstLines = false
		outputs[i].Documents = lists.Map(outputs[i].Documents, func(doc Content) Content {
			doc.Entries = slices.DeleteFunc(slices.Clone(doc.Entries), Entry.isFirstLine)
			return doc
		})
	}
	return s.withOutputs(outputs)
}

func (s *Side) hasFirstLines() bool {
	return slices.ContainsFunc(s.Outputs, func(o Output) bool { return slices.ContainsFunc(o.Documents, Content.hasFirstLine) })
}

func (c Content) hasFirstLine() bool { return slices.ContainsFunc(c.Entries, Entry.isFirstLine) }
