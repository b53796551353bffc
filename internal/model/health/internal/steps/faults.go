package steps

import (
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/limits"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/tree"
)

// Fault is an unmet step that only the caller can see: one of a topology or of HyperShift's
// operator, or a missing Secret. health.Fault documents the fields.
type Fault struct {
	Step      Step
	Object    *model.Object
	Condition tree.Condition
	Remedy    string
	Limit     time.Duration
	Blocks    string
	Advisory  bool
}

// callerFaults gives the caller's faults their clocks.
func callerFaults(p *Pool) List {
	var found List
	for _, f := range p.Faults {
		if f.Advisory {
			continue
		}

		u := Unmet{Step: f.Step, Object: p.Of(f.Object), Condition: f.Condition, Since: f.Condition.Changed, Kind: Ruled, Remedy: f.Remedy}
		if f.Condition.EndsPass() {
			found = append(found, stoppedReconcile(p, u))
		} else {
			found = append(found, judgeFault(p, f, u))
		}
	}
	return found
}

func judgeFault(p *Pool, f Fault, u Unmet) Unmet {
	if f.Blocks != "" {
		u.Kind = Blocking
		u.State = Listed
		u.blockedBy = f.Blocks
	}
	if p.Clock.Late(u.Since, max(f.Limit, limits.Blocked.Duration())) {
		u.State = Late
	}

	switch f.Step {
	case Unpause:
		u.Effect = ByDesign
		u.Hold = HoldPaused
	case OperatorPass, UpdateMachines:
		u.Effect = ProvesWork
	case ApplyClass:
		u.Causes = p.Chains().From(p.Class, time.Time{})
		if f.Blocks == "" {
			u.Effect = BesideWork // a rollout that the pool has been given goes on
		}
	default:
	}
	return u
}
