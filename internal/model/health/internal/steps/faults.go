package steps

import (
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/limits"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/tree"
)

// Fault is an unmet step that the caller found, such as a failed topology or a missing Secret.
// health.Fault documents the fields.
type Fault struct {
	Step          Step
	Object        *model.Object
	Condition     tree.Condition
	Remedy        string
	Limit         time.Duration
	BlockerReason string
	Advisory      bool
}

// callerFaults turns the caller's faults into unmet steps, and applies their time limits.
func callerFaults(p *Pool) List {
	var found List
	for _, f := range p.Faults {
		if f.Advisory {
			continue
		}

		u := Unmet{Step: f.Step, Object: p.Tree.ObjectFor(f.Object), Condition: f.Condition, Since: f.Condition.Changed, Kind: ReportedByCaller, Remedy: f.Remedy}
		// EndsPass is true for a condition at which HyperShift's operator stops its reconcile.
		if f.Condition.EndsPass() {
			found = append(found, stoppedReconcile(p, u))
		} else {
			found = append(found, evaluateFault(p, f, u))
		}
	}
	return found
}

// evaluateFault sets whether the fault's step u is overdue, and how it affects the pool's work.
func evaluateFault(p *Pool, f Fault, u Unmet) Unmet {
	if f.BlockerReason != "" {
		u.Kind = Blocking
		u.State = ListedAsBlocker
		u.blockedBy = f.BlockerReason
	}
	u = u.withLimit(p.Clock, max(f.Limit, limits.Blocked.Duration()))

	switch f.Step {
	case Unpause:
		u.Effect = PausesWork
	case OperatorReconcile, UpdateMachines:
		u.Effect = ImpliesWork
	case ApplyClass:
		u.Causes = p.ChainReader().ChainOf(p.Tree.Class, time.Time{})
		if f.BlockerReason == "" {
			u.Effect = BlocksNothing // a rollout that has already reached the pool continues
		}
	default:
	}
	return u
}
