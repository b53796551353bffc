package locate

import (
	"regexp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
)

// firstEditInScalar returns the first edited line of the YAML scalar that begins at a position:
//
//	content: |      <- at
//	  set -e
//	  echo edited   <- the result
//
// It returns the position itself if no scalar begins there, or if that line is edited.
func (d *fileDiffs) firstEditInScalar(at model.Position, file pipeline.ChangedFile) model.Position {
	edited := d.diffOf(at.File, file)
	scalar, found := scalarAt(edited.lines, at)
	if !found {
		return at
	}

	for _, e := range edited.edits {
		if e.Line == at.Line {
			break
		}
		if e.Line > at.Line && scalar.covers(e) {
			at.Line = min(e.Line, scalar.lastLine)
			at.Column = indent(edited.lines[at.Line-1]) + 1
			break
		}
	}
	return at
}

// scalarStart matches the start of a block, quoted or plain scalar, after its anchor and tag. It matches
// `|`, `&script "set -e` and `echo a:b`, but not `name: x`, which begins a map.
var scalarStart = regexp.MustCompile(`^([&!]\S+ +)*([|>"']|[\w/$]([^:]|:\S)*$)`)

// scalarExtent is the extent of a scalar in a file.
type scalarExtent struct {
	// parentIndent is the indentation that the scalar's lines exceed, and lastLine the number of its last line.
	parentIndent, lastLine int
}

// scalarAt finds the extent of the scalar that begins at a position, from the indentation of the next lines.
func scalarAt(lines []string, at model.Position) (_ scalarExtent, found bool) {
	if at.Line > len(lines) {
		return scalarExtent{}, false
	}
	firstLine := lines[at.Line-1]
	if at.Column < 1 || at.Column > len(firstLine) {
		return scalarExtent{}, false
	}
	prefix, value := firstLine[:at.Column-1], firstLine[at.Column-1:]
	if !scalarStart.MatchString(value) {
		return scalarExtent{}, false
	}

	scalar := scalarExtent{parentIndent: parentIndentOf(prefix), lastLine: at.Line}
	for _, line := range lines[at.Line:] {
		if indent(line) <= scalar.parentIndent && strings.TrimSpace(line) != "" {
			break
		}
		scalar.lastLine++
	}
	return scalar, true
}

// parentIndentOf returns the indentation that a scalar's lines must exceed, given what precedes it on its line:
//
//	"  - content: "  4, that of the key
//	"  - "           2, that of the dash
//	"    "           3, one less than its own
func parentIndentOf(prefix string) int {
	if key := strings.TrimLeft(prefix, " -"); key != "" {
		return len(prefix) - len(key)
	}
	return max(strings.LastIndex(prefix, "-"), indent(prefix)-1)
}

// covers reports whether the scalar extends to an edit, or did before the edit removed its end.
func (t scalarExtent) covers(e edit) bool {
	if e.Line <= t.lastLine {
		return true
	}
	removesText := e.added == "" && indent(e.removed) > t.parentIndent
	return e.Line == t.lastLine+1 && removesText
}
