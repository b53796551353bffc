package health

import (
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/limits"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
)

// Clock holds the caller's time settings, and progress that the objects' timestamps do not show.
type Clock struct {
	// StuckAfter is the minimum for every step's time limit.
	StuckAfter time.Duration
	// Advanced is when a watching command last saw an object's ProgressFingerprint change.
	Advanced map[model.Reference]time.Time
}

// Limit raises a step's time limit to StuckAfter.
func (c Clock) Limit(limit time.Duration) time.Duration {
	return limits.Clock{StuckAfter: c.StuckAfter}.EffectiveLimit(limit)
}

// ProgressFingerprint changes when an object makes progress that leaves no timestamp: fewer pods are
// left to drain, or a wait's reason, a host's state or a pool's counters change. It ignores failures
// and other messages, because a retry changes those too.
func ProgressFingerprint(o *model.Object) string {
	parts := []string{o.Find("metadata", "generation").Text(), tree.HostState(o)}
	for _, field := range tree.CounterFields {
		parts = append(parts, o.Find("status", field).Text())
	}

	for _, c := range conditions.Of(o) {
		isWaiting := conditions.IsAbnormal(c) && !conditions.IsFailure(c)
		isSummary := c.Role() == conditions.Summary || c.Role() == conditions.MachineSummary
		if isWaiting && !isSummary {
			parts = append(parts, c.Type, c.Reason, c.DrainProgress())
		}
	}
	return strings.Join(parts, ",")
}
