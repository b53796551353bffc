package fix

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"
	"sort"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclwrite"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Apply applies edits to one file. Of overlapping edits only the first is applied, and the caller must
// lint again for the others. The result is formatted only if src was. Apply fails if an edit points
// outside the file.
func Apply(src []byte, edits []model.Edit) ([]byte, error) {
	spans, err := sortedSpans(src, edits)
	if err != nil {
		return nil, err
	}
	crlf := bytes.Contains(src, []byte("\r\n"))
	var out bytes.Buffer
	last := 0
	for _, s := range spans {
		if s.start < last {
			continue
		}
		out.Write(src[last:s.start])
		if crlf {
			s.text = strings.ReplaceAll(s.text, "\n", "\r\n")
		}
		out.WriteString(s.text)
		last = s.end
	}
	out.Write(src[last:])
	if bytes.Equal(hclwrite.Format(src), src) {
		return hclwrite.Format(out.Bytes()), nil
	}
	return out.Bytes(), nil
}

type span struct {
	start, end int
	text       string
}

func sortedSpans(src []byte, edits []model.Edit) ([]span, error) {
	var spans []span
	for _, e := range edits {
		start, ok := offset(src, e.Line, e.Column)
		end, okEnd := offset(src, e.EndLine, e.EndColumn)
		if !ok || !okEnd || end < start {
			return nil, fmt.Errorf("%s:%d:%d: the edit points outside the file", e.File, e.Line, e.Column)
		}
		spans = append(spans, span{start, end, e.NewText})
	}
	slices.SortStableFunc(spans, func(a, b span) int { return cmp.Or(cmp.Compare(a.start, b.start), cmp.Compare(a.end, b.end)) })
	return slices.Compact(spans), nil
}

// offset converts a line and a column, counted in grapheme clusters as HCL does, to a byte offset.
func offset(src []byte, line, column int) (int, bool) {
	at := 0
	for n := 1; n < line; n++ {
		i := bytes.IndexByte(src[at:], '\n')
		if i < 0 {
			return 0, false
		}
		at += i + 1
	}
	text := bytes.TrimRight(src[at:lineEnd(src, at)], "\r\n")
	var runeStarts []int
	for i := range string(text) + " " {
		runeStarts = append(runeStarts, i)
	}
	// A grapheme cluster may have several runes, and the column begins after the last.
	beyond := sort.Search(len(runeStarts), func(i int) bool { return columnAfter(text[:runeStarts[i]]) > column })
	inLine := runeStarts[max(0, beyond-1)]
	return at + inLine, columnAfter(text[:inLine]) >= column
}

func position(src []byte, at int) hcl.Pos {
	return hcl.Pos{Line: bytes.Count(src[:at], []byte("\n")) + 1, Column: columnAfter(src[lineStart(src, at):at]), Byte: at}
}

// columnAfter asks HCL for the column that follows the beginning of a line, since its Unicode version decides.
func columnAfter(text []byte) int {
	whole := func(data []byte, _ bool) (int, []byte, error) { return len(data), data, nil }
	if scanner := hcl.NewRangeScanner(text, "", whole); scanner.Scan() {
		return scanner.Range().End.Column
	}
	return 1
}

func lineStart(src []byte, at int) int { return bytes.LastIndexByte(src[:at], '\n') + 1 }

func lineEnd(src []byte, at int) int {
	if i := bytes.IndexByte(src[at:], '\n'); i >= 0 {
		return at + i
	}
	return len(src)
}

func isBlank(line []byte) bool { return len(bytes.TrimSpace(line)) == 0 }

func isBlankOrComment(line []byte) bool {
	text := strings.TrimSpace(string(line))
	return text == "" || strings.HasPrefix(text, "#") || strings.HasPrefix(text, "//")
}

func indentation(src []byte, at int) string {
	line := src[lineStart(src, at):at]
	return string(line[:len(line)-len(bytes.TrimLeft(line, " \t"))])
}

func blankLineAbove(src []byte, line int) bool {
	at, ok := offset(src, line-1, 1)
	return line > 1 && ok && isBlank(src[at:lineEnd(src, at)])
}

// endsParagraph reports whether rest begins with a blank line or a closing brace, so that a blank line
// above it is redundant.
func endsParagraph(rest []byte) bool {
	first := rest[:lineEnd(rest, 0)]
	return isBlank(first) || bytes.HasPrefix(bytes.TrimSpace(first), []byte("}"))
}
