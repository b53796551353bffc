package modulelint

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/suppress"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// CommentsIn returns the module's suppression comments that existed before a change, so that a pull request
// cannot silence its own findings. baseText returns a file as it was before.
func (m *Module) CommentsIn(baseText func(file string) string) []suppress.Comment {
	comments := m.Comments()
	var out []suppress.Comment
	for file, text := range m.Tree.Files {
		name := m.Tree.DisplayPath(file)
		inFile := lists.Filter(comments, func(c suppress.Comment) bool { return c.File == name })
		if len(inFile) == 0 {
			continue
		}

		lines := strings.Split(string(text), "\n")
		unmatched := baseText(file)
		for _, c := range inFile {
			// Each comment in the base matches at most one comment in the change.
			var found bool
			if unmatched, found = cutComment(unmatched, lines[c.Line-1]); found {
				out = append(out, c)
			}
		}
	}
	return out
}

// cutComment removes from text the first occurrence of the suppression comment in line.
func cutComment(text, line string) (rest string, found bool) {
	comment := line[max(0, strings.Index(line, "rollout-pin")):]
	before, after, found := strings.Cut(text, strings.TrimSpace(comment))
	return before + after, found
}
