package text

import (
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/cause"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
)

// WorkSentence says in a sentence what the pool is doing.
func WorkSentence(analysis cause.Analysis, plan Plan) string {
	switch {
	case analysis.Tree.Pool.Deleting:
		return "The pool is being deleted."
	case analysis.Tree.Deleting():
		return kindAndName(analysis.Tree.ParentCluster.Object) + " is being deleted, and the pool with it."
	case analysis.Tree.Paused && analysis.Tree.IsRollingOut():
		return "The pool is paused with a pending change" + progressClause(analysis.Tree.Counts, plan)
	case analysis.Tree.Paused:
		return "The pool is paused, and the input shows no pending change."
	case analysis.Tree.IsRollingOut():
		return rolloutSentence(plan) + progressClause(analysis.Tree.Counts, plan)
	case plan.Stage != NoRollout: // no rollout is visible, but comparing the specs did not rule one out
		return "The input does not show whether a rollout is pending."
	case analysis.Tree.Work == tree.Scaling:
		return scalingSentence(analysis.Tree.Counts)
	}
	return idleSentence(analysis)
}

func rolloutSentence(plan Plan) string {
	switch plan.Stage {
	case Held:
		return "The rollout is waiting on purpose"
	case AboutToBegin:
		return "A rollout is about to begin"
	case ByProvider:
		return "The provider is updating the pool"
	case Running:
		if plan.InPlace > 0 && plan.Replaced == 0 {
			return "Machines are being updated in place"
		}
		return "The pool is rolling"
	default:
		return "A rollout is pending or in progress"
	}
}

func progressClause(c tree.Counts, plan Plan) string {
	switch {
	case tree.KnownGreater(c.Total, c.UpToDate):
		return ": " + someMachinesAre(*c.UpToDate, *c.Total) + " up to date."
	case plan.Version != "":
		return ": the upgrade to " + plan.Version + " has not reached this pool yet."
	}
	return "."
}

// scalingSentence describes a pool whose machines are up to date, but too few, too many or unavailable.
func scalingSentence(c tree.Counts) string {
	switch {
	case tree.KnownUnequal(c.Desired, c.Total):
		return fmt.Sprintf("All machines are up to date; the pool has %d and should have %d.", *c.Total, *c.Desired)
	case tree.KnownGreater(c.Desired, c.Available):
		return fmt.Sprintf("All machines are up to date, and %d of %d are available.", *c.Available, *c.Desired)
	}
	return "All machines are up to date, but the pool is not complete yet."
}

// idleSentence says "nothing rolls" only if no fault may keep a change from reaching the pool.
func idleSentence(analysis cause.Analysis) string {
	topologyFails := slices.ContainsFunc(analysis.Input.Faults, func(f steps.Fault) bool { return f.Step == steps.ApplyClass })
	// An advisory fault may be over, or concern another pool. A lifecycle hook counts even then, because it
	// blocks the whole topology.
	mayHoldChange := slices.ContainsFunc(analysis.Input.Faults, func(f steps.Fault) bool { return !f.Advisory || f.Step == steps.LifecycleHooks })
	_, mayHaveIgnoredRollback := steps.PossiblyIgnoredRollback(analysis.Input)

	switch {
	case topologyFails:
		return "No rollout is in progress, but the Cluster's topology fails to reconcile, so changes may be pending."
	case analysis.Steps.HasPendingWork:
		return "No rollout is in progress, but a controller has work left."
	case len(analysis.Steps.OverdueOrBlocking) > 0, mayHoldChange, mayHaveIgnoredRollback, analysis.Tree.Counts.Available == nil:
		return "No rollout is in progress."
	}
	return machinesAre(*analysis.Tree.Counts.Available) + " up to date and available: nothing rolls."
}
