package locate

import (
	"slices"
	"strings"

	"github.com/pmezard/go-difflib/difflib"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// fileDiffs compares each changed file once.
type fileDiffs struct {
	files map[string]pipeline.ChangedFile
	diffs map[string]*fileDiff
}

// fileDiff is a changed file as it is now, with its edits.
type fileDiff struct {
	lines []string
	edits []edit
}

// edit is a line that a change adds, or the place of one that it removes.
type edit struct {
	model.Position
	added, removed string
	// context are the keys and names that enclose the line.
	context []string
	// comment is true for a comment or a blank line, which has an effect only inside a multi-line string.
	comment bool
}

// maxTracedLines bounds the files that are compared, which takes quadratic time at worst.
const maxTracedLines = 20_000

func (d *fileDiffs) editsOf(name string) []edit {
	f, changed := d.files[name]
	if !changed || revision.IsArchive(name) {
		return nil
	}
	return d.diffOf(name, f).edits
}

// isEdited reports whether the change writes the line at a position.
func (d *fileDiffs) isEdited(at model.Position) bool {
	return slices.ContainsFunc(d.editsOf(at.File), func(e edit) bool { return e.Line == at.Line && e.added != "" })
}

func (d *fileDiffs) diffOf(name string, f pipeline.ChangedFile) *fileDiff {
	if d.diffs[name] == nil {
		d.diffs[name] = compareFile(name, f)
	}
	return d.diffs[name]
}

func compareFile(name string, f pipeline.ChangedFile) *fileDiff {
	if f.IsChartTest() {
		return &fileDiff{} // a test's expected output has the new values, but did not cause them
	}

	old, current := f.Texts()
	before := splitLines(old)
	now := splitLines(current)
	last := len(now) - 1
	if last > 0 && now[last] == "" { // what follows the final line break is no line
		last--
	}

	var edits []edit
	for _, op := range difflib.NewMatcher(before, now).GetOpCodes() {
		if op.Tag == 'e' { // equal lines
			continue
		}
		// The removed and the added lines of a hunk are paired in order.
		hunkStart, afterHunk := op.J1, op.J2
		removed, added := before[op.I1:op.I2], now[hunkStart:afterHunk]
		for i := range max(len(removed), len(added)) {
			at := min(hunkStart+i, afterHunk, last) // A line that is only removed is placed after the hunk.
			e := edit{Position: model.Position{File: name, Line: at + 1, Column: indent(now[at]) + 1}, context: enclosing(now, at)}
			if i < len(added) {
				e.added = added[i]
			}
			if i < len(removed) {
				e.removed = removed[i]
			}
			e.comment = isComment(e.removed) && isComment(e.added)
			edits = append(edits, e)
		}
	}
	return &fileDiff{lines: now[:last+1], edits: edits}
}

func splitLines(text []byte) []string {
	return strings.SplitN(strings.ReplaceAll(string(text), "\r\n", "\n"), "\n", maxTracedLines)
}

// isComment reports whether a line is a comment or blank.
func isComment(line string) bool {
	text := strings.TrimSpace(line)
	return text == "" || text[0] == '#'
}

func indent(line string) int { return len(line) - len(strings.TrimLeft(line, " ")) }

// enclosing lists the key of a YAML line and those of its parents, with the values on those lines. For
// "replicas: 3" below "spec:", that is replicas, 3 and spec.
func enclosing(lines []string, at int) (words []string) {
	maxIndent := indent(lines[at])
	for i := at; i >= 0 && maxIndent >= 0; i-- {
		line := lines[i]
		if indent(line) > maxIndent || strings.TrimSpace(line) == "" {
			continue
		}
		key, value := keyValue(line)
		words = append(words, lists.Filter([]string{key, value}, func(word string) bool { return word != "" })...)
		maxIndent = indent(line) - 1 // Its parent is indented less.
	}
	return words
}
