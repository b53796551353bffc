package health

import (
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
)

// Clock is what a caller knows about time beyond the timestamps of the objects.
type Clock struct {
	// StuckAfter raises every shorter limit.
	StuckAfter time.Duration
	// Advanced is when a caller that watches last saw the ProgressMark of an object change.
	Advanced map[checks.Reference]time.Time
}

// ProgressMark changes when an object advances in a way that leaves no timestamp, such as
// fewer pods left to drain. It is "" for an object that has no such progress.
func ProgressMark(o *checks.Object) string {
	var marks []string
	for _, c := range Conditions(o) {
		if !c.True() || c.Type == "Deleting" {
			marks = append(marks, c.Type+"="+c.Reason)
		}
	}
	return strings.Join(marks, ",")
}
