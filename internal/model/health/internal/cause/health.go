package cause

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Health says in one word whether a pool is all right. The words are those of Argo CD, plus
// Stuck and Deleting.
type Health string

// The healths. decide says when each applies.
const (
	Unknown     Health = "Unknown"
	Stuck       Health = "Stuck"
	Deleting    Health = "Deleting"
	Suspended   Health = "Suspended"
	Progressing Health = "Progressing"
	Degraded    Health = "Degraded"
	Healthy     Health = "Healthy"
)

// AllHealths lists the healths, the worst first.
func AllHealths() []Health {
	return []Health{Stuck, Degraded, Unknown, Suspended, Deleting, Progressing, Healthy}
}

// Rank is the place in AllHealths.
func (h Health) Rank() int { return slices.Index(AllHealths(), h) }

// decide is the one place that gives a pool its health.
func decide(in Input) Health {
	switch {
	case !in.HasStatus():
		return Unknown
	case in.Pending && len(in.Stopping) > 0:
		return Stuck
	case in.Deleting():
		return Deleting
	case len(in.Holds) > 0:
		return Suspended
	case len(mayBeOverdue(in)) > 0:
		return Unknown
	case in.Pending:
		return Progressing
	case in.Reported.Reports(steps.Unmet.Degrades):
		return Degraded
	case in.Availability == tree.Available:
		return Healthy
	case in.Availability == tree.Unavailable:
		return Progressing // a machine has not been down for long
	}
	return Unknown
}

// mayBeOverdue lists the steps that may have begun a moment ago, or may have waited for a day.
func mayBeOverdue(in Input) steps.List {
	return lists.Filter(in.Waiting, func(u steps.Unmet) bool {
		// A pool that only shows no progress stays Progressing, with a note.
		return u.State == steps.Undated && u.Step != steps.CountMachines
	})
}

func degrading(in Input) steps.List { return lists.Filter(in.Reported, steps.Unmet.Degrades) }
