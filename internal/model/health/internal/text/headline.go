package text

import (
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/cause"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/tree"
)

// WorkSentence says in a sentence what the pool is doing.
func WorkSentence(in cause.Input, plan Plan) string {
	switch {
	case in.Tree.Pool.Deleting:
		return "The pool is being deleted."
	case in.Tree.Deleting():
		return kindAndName(in.Tree.ParentCluster.Object) + " is being deleted, and the pool with it."
	case in.Tree.Paused && in.Tree.Work == tree.Rollout:
		return "The pool is paused with a pending change" + progressClause(in.Tree.Counts, plan)
	case in.Tree.Paused:
		return "The pool is paused, and the input shows no pending change."
	case in.Tree.Work == tree.Rollout:
		return rolloutSentence(plan) + progressClause(in.Tree.Counts, plan)
	case plan.Stage != NoRollout:
		return "The input does not show whether a rollout is pending."
	case in.Tree.Work == tree.Scaling:
		return scalingSentence(in.Tree.Counts)
	}
	return idleSentence(in)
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
func idleSentence(in cause.Input) string {
	topologyFails := slices.ContainsFunc(in.Pool.Faults, func(f steps.Fault) bool { return f.Step == steps.ApplyClass })
	// An advisory fault (one that changes no health) may be over. A lifecycle hook blocks the whole
	// topology.
	mayHoldChange := slices.ContainsFunc(in.Pool.Faults, func(f steps.Fault) bool { return !f.Advisory || f.Step == steps.LifecycleHooks })

	switch {
	case topologyFails:
		return "No rollout is in progress, but the Cluster's topology fails to reconcile, so changes may be pending."
	case in.Steps.HasPendingWork:
		return "No rollout is in progress, but a controller has work left."
	case len(in.Steps.ReportedSteps) > 0, mayHoldChange, in.Tree.Counts.Available == nil:
		return "No rollout is in progress."
	}
	return machinesAre(*in.Tree.Counts.Available) + " up to date and available: nothing rolls."
}
