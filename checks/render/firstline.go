package render

import (
	"bytes"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/firstline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// firstLinePointer ends the path of a document's first line. No key gives it, since keys have their ~ escaped.
const firstLinePointer = "/~first-line"

func (e Entry) isFirstLine() bool { return strings.HasSuffix(e.Path, firstLinePointer) }

// firstLineAbove finds the first line of the document whose content starts in a line, from 1.
func firstLineAbove(lines [][]byte, content int, isFirst bool) string {
	above := lines[:max(0, min(content-1, len(lines)))]
	if !isFirst {
		marker := len(above) - 1
		for marker > 0 && !bytes.HasPrefix(above[marker], []byte("---")) {
			marker--
		}
		above = above[max(0, marker):]
	}
	return firstline.Of(bytes.Join(above, nil))
}

// withoutFirstLines is the side as a pin has it that does not cover first lines.
func (s *Side) withoutFirstLines() *Side {
	if len(s.documentsWithFirstLine()) == 0 {
		return s
	}
	outputs := slices.Clone(s.Outputs)
	for i := range outputs {
		outputs[i].Documents = lists.Map(outputs[i].Documents, func(doc Content) Content {
			doc.Entries = slices.DeleteFunc(slices.Clone(doc.Entries), Entry.isFirstLine)
			return doc
		})
	}
	return s.withOutputs(outputs)
}

func (s *Side) documentsWithFirstLine() []string {
	var names []string
	for _, o := range s.Outputs {
		for _, doc := range o.Documents {
			if slices.ContainsFunc(doc.Entries, Entry.isFirstLine) {
				names = append(names, inCase(o.Case, doc.Label))
			}
		}
	}
	return names
}

// onlyFirstLinesDiffer reports a change that a pin without first lines cannot have accepted.
func (c *Comparison) onlyFirstLinesDiffer() bool {
	return c.Base.withoutFirstLines().sameFingerprint(c.HeadAgainst(c.Base).withoutFirstLines())
}
