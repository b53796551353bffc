package locate

import (
	"regexp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
)

// firstEditInScalar returns the first edited line of the YAML string that begins at a position:
//
//	content: |      <- at
//	  set -e
//	  echo edited   <- the result
//
// It returns the position itself if no string begins there, or if that line is edited.
func (d *fileDiffs) firstEditInScalar(at model.Position, file pipeline.ChangedFile) model.Position {
	edited := d.diffOf(at.File, file)
	block, found := scalarAt(edited.lines, at)
	if !found {
		return at
	}

	for _, e := range edited.edits {
		if e.Line == at.Line {
			break
		}
		if e.Line > at.Line && block.covers(e) {
			at.Line = min(e.Line, block.lastLine)
			at.Column = indent(edited.lines[at.Line-1]) + 1
			break
		}
	}
	return at
}

// scalarStart matches the start of a block, quoted or plain scalar, after its anchor and tag.
var scalarStart = regexp.MustCompile(`^([&!]\S+ +)*([|>"']|[\w/$]([^:]|:\S)*$)`)

// scalarExtent is the extent of a scalar in a file.
type scalarExtent struct {
	// parentIndent is the indentation that the scalar's lines exceed, and lastLine the number of its last line.
	parentIndent, lastLine int
}

// scalarAt finds the extent of the scalar that begins at a position, from the indentation of the next lines.
func scalarAt(lines []string, at model.Position) (text scalarExtent, found bool) {
	if at.Line > len(lines) {
		return text, false
	}
	start := lines[at.Line-1]
	if at.Column < 1 || at.Column > len(start) {
		return text, false
	}
	if !scalarStart.MatchString(start[at.Column-1:]) {
		return text, false
	}

	key := start[:at.Column-1]
	text.parentIndent = len(key) - len(strings.TrimLeft(key, " -")) // the text is indented more than its key
	if text.parentIndent == len(key) {
		text.parentIndent = max(strings.LastIndex(key, "-"), indent(key)-1) // or than the dash of its item
	}

	text.lastLine = at.Line
	for _, line := range lines[at.Line:] {
		if indent(line) <= text.parentIndent && strings.TrimSpace(line) != "" {
			break
		}
		text.lastLine++
	}
	return text, true
}

// covers reports whether the string extends to an edit, or did before the edit removed its end.
func (t scalarExtent) covers(e edit) bool {
	if e.Line <= t.lastLine {
		return true
	}
	removesText := e.added == "" && indent(e.removed) > t.parentIndent
	return e.Line == t.lastLine+1 && removesText
}
