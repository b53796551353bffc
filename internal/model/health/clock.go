package health

import (
	"strconv"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/limits"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/tree"
)

// Clock is what a caller knows about time beyond the timestamps of the objects.
type Clock struct {
	// StuckAfter raises every shorter limit.
	StuckAfter time.Duration
	// Advanced is when a caller that watches last saw the ProgressMark of an object change.
	Advanced map[model.Reference]time.Time
}

// Limit is a limit as the caller's setting leaves it.
func (c Clock) Limit(limit time.Duration) time.Duration {
	return limits.Clock{StuckAfter: c.StuckAfter}.Raised(limit)
}

// ProgressMark changes when an object advances in a way that leaves no timestamp: fewer pods are
// left to drain, a wait gets another reason, a host another state, or a pool other counters.
// Faults and messages are left out, because a retry changes them too.
func ProgressMark(o *model.Object) string {
	marks := []string{o.Find("metadata", "generation").Text(), tree.HostState(o)}
	for _, field := range tree.CounterFields {
		marks = append(marks, o.Find("status", field).Text())
	}

	for _, c := range conditions.Of(o) {
		waits := c.Open() && !c.Fault()
		sumsUp := c.Role() == conditions.Summary || c.Role() == conditions.MachineSummary
		if waits && !sumsUp {
			marks = append(marks, c.Type, c.Reason, strconv.Itoa(c.PodsLeft()))
		}
	}
	return strings.Join(marks, ",")
}
