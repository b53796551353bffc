package check

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
)

// ChangedFiles accounts for the files that differ from the base revision.
type ChangedFiles struct {
	Changed int `json:"changed"`
	// Unread counts the changed files that no unit reads.
	Unread int `json:"unread"`
	// Excluded counts the changed files that --ignore or --unrelated left out.
	Excluded int `json:"excluded"`
}

// countUnreadFiles returns how many changed files no unit reads. It is 0 if they are all documentation.
// Otherwise it includes documentation, so that all formats show the same number.
func (d *Check) countUnreadFiles() int {
	unreadNonDocs := len(lists.Filter(d.Changes, func(c evaluate.Change) bool { return c.PassesUnread }))
	if unreadNonDocs == 0 || d.Files == nil {
		return unreadNonDocs
	}
	return max(unreadNonDocs, d.Files.Unread)
}

// filesText counts the changed files that were left out, unless the verdict has done so.
func (d *Check) filesText(style display.Style) string {
	f := d.Files
	if f == nil {
		return ""
	}

	var parts []string
	counted := VerdictOf(d).mentionsUnreadFiles() && !style.Wide
	if f.Unread > 0 && !counted {
		parts = append(parts, display.Thousands(f.Unread)+" not read (not used in any rendered manifest)")
	}
	if f.Excluded > 0 {
		parts = append(parts, display.Thousands(f.Excluded)+" excluded by --ignore or --unrelated")
	}
	if len(parts) == 0 {
		return ""
	}
	return display.Count(f.Changed, "changed file") + ": " + strings.Join(parts, ", ") + "."
}
