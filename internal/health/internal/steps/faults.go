package steps

import (
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/limits"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
)

// Fault is a problem that the checks for one kind of pool have already found, such as a Cluster whose
// topology fails to reconcile, or a missing bootstrap Secret.
type Fault struct {
	Step      Step
	Object    *model.Object
	Condition tree.Condition
	// Remedy replaces the step's default advice.
	Remedy string
	// Limit is how long it may last before it is overdue. Zero means the shortest limit.
	Limit time.Duration
	// BlockerReason is its reason in the output field blockedBy, or "" if a dedicated rule reports it.
	BlockerReason string
	// Advisory is true if it changes no health, because it may be over or blocks only other pools.
	Advisory bool
	// AwaitedUpgrade is the upgrade of the control plane that ends the fault, or nil.
	AwaitedUpgrade *ControlPlaneUpgrade
}

// isListedAsBlocker reports whether the fault appears in blockedBy, instead of in a rule's own finding.
func isListedAsBlocker(f Fault) bool { return f.BlockerReason != "" }

// knownFaults turns the faults into unmet steps: work that the pool's controllers have not finished. Like
// any such step, a fault then becomes overdue after a time limit, and can be named as why the pool is stuck.
func knownFaults(in *Input) []observation {
	var found []observation
	for _, f := range in.Faults {
		if f.Advisory {
			continue
		}

		unmet := Unmet{
			Step:      f.Step,
			Object:    in.Tree.ObjectFor(f.Object),
			Condition: f.Condition,
			Since:     f.Condition.Changed,
			ReportAs:  DedicatedFinding,
			Remedy:    f.Remedy,
		}
		switch {
		case awaitsUpgrade(in, f):
			found = append(found, observeAwaitedUpgrade(unmet, *f.AwaitedUpgrade))
		case conditions.StopsNodePoolReconcile(f.Condition):
			found = append(found, stoppedReconcile(unmet))
		case f.Step == UpdateMachines && in.Tree.Strategy == tree.InPlace:
			found = append(found, observeInPlaceFailure(in, unmet))
		default:
			found = append(found, observeFault(in, f, unmet))
		}
	}
	return found
}

// observeInPlaceFailure makes a failed node overdue at once, unless the user has raised all limits. HyperShift's
// upgrader stops the whole pool for it, and first reports that in an annotation, which has no time. A limit
// for the NodePool's later copy would turn the pool from Stuck back to Progressing.
func observeInPlaceFailure(in *Input, unmet Unmet) observation {
	unmet.SpecialCase = InPlaceFailure
	unmet.PoolEffect = ProvesPendingWork
	if in.Clock.StuckAfter > 0 {
		return observation{unmet: unmet, limit: after(in.Clock.StuckAfter)}
	}
	return observation{unmet: unmet, limit: alreadyOverdue}
}

// observeFault chooses the fault's time limit, and how it affects the pool's work.
func observeFault(in *Input, f Fault, unmet Unmet) observation {
	if isListedAsBlocker(f) {
		unmet.ReportAs = Blocking
		unmet.blockedBy = f.BlockerReason
	}

	switch f.Step {
	case Unpause:
		unmet.PoolEffect = PausesWork
	case OperatorReconcile, UpdateMachines:
		unmet.PoolEffect = ProvesPendingWork // the edit is held up before any replica count shows it
	case ApplyClass:
		var sinceAnyTime time.Time
		unmet.Causes = in.ChainReader().CauseChainOf(in.Tree.Class, sinceAnyTime) // the ClusterClass says why
		if !isListedAsBlocker(f) {
			unmet.PoolEffect = BlocksNothing // a rollout that has already reached the pool continues
		}
	default:
	}
	return observation{unmet: unmet, limit: after(max(f.Limit, limits.Blocked.Duration())), listedAtOnce: isListedAsBlocker(f)}
}
