package limits

import (
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/clock"
)

// Clock compares times with the time limits of steps. Its Timer records when the next limit ends.
type Clock struct {
	Timer clock.Timer
	// StuckAfter is the user's minimum for every limit.
	StuckAfter time.Duration
}

// EffectiveLimit raises a limit to StuckAfter.
func (c Clock) EffectiveLimit(limit time.Duration) time.Duration { return max(limit, c.StuckAfter) }

// IsOverdue reports whether the limit has passed since a time. An unknown time counts as overdue.
func (c Clock) IsOverdue(since time.Time, limit time.Duration) bool {
	return since.IsZero() || c.Timer.Reached(since.Add(c.EffectiveLimit(limit)))
}
