package cause

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Health says in one word whether a pool is all right. The words are those of Argo CD, plus
// Stuck and Deleting.
type Health string

// The health values. decideHealth says when each applies.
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

// Rank returns the index in AllHealths; lower is worse.
func (h Health) Rank() int { return slices.Index(AllHealths(), h) }

// decideHealth returns the first health that applies. No other code sets a pool's health.
func decideHealth(analysis Analysis) Health {
	_, mayHaveIgnoredRollback := steps.PossiblyIgnoredRollback(analysis.Input)
	_, providerReportsError := analysis.Steps.ProviderError()
	switch {
	case !analysis.Tree.HasStatus():
		return Unknown
	case analysis.Steps.HasPendingWork && len(analysis.Steps.StuckSteps) > 0:
		return Stuck
	case analysis.Tree.Deleting():
		return Deleting
	case len(analysis.Holds) > 0:
		return Suspended
	case len(stepsWithUnknownStart(analysis)) > 0, analysis.Tree.RolloutIsInDoubt:
		return Unknown
	case analysis.Steps.HasPendingWork:
		return Progressing
	case analysis.Steps.OverdueOrBlocking.AnyOverdueOrBlocking(steps.Unmet.MakesPoolDegraded):
		return Degraded
	case providerReportsError: // Each retry may renew the condition, so a recent error can be hours old.
		return Progressing
	case analysis.Tree.Availability == tree.Available && !mayHaveIgnoredRollback:
		return Healthy
	case analysis.Tree.Availability == tree.Unavailable:
		return Progressing // machines are down, but not yet past a limit
	}
	return Unknown
}

// stepsWithUnknownStart returns the steps whose start is unknown, so that they may be overdue or not.
func stepsWithUnknownStart(analysis Analysis) steps.UnmetList {
	return lists.Filter(analysis.Steps.StillWaiting, func(unmet steps.Unmet) bool {
		// A pool that only shows no progress stays Progressing, with a note.
		return unmet.State == steps.StartUnknown && unmet.Step != steps.ReachDesiredReplicas
	})
}

func degradingSteps(analysis Analysis) steps.UnmetList {
	return lists.Filter(analysis.Steps.OverdueOrBlocking, steps.Unmet.MakesPoolDegraded)
}
