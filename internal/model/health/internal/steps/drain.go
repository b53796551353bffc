package steps

import (
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/limits"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/tree"
)

func judgeDrain(p *Pool, u Unmet, k stepClock) Unmet {
	m := u.Object
	obstacle := conditions.ReadDrain(u.Condition.Message).Obstacle

	switch obstacle {
	case conditions.OverlappingBudgets, conditions.BudgetRefuses, conditions.EvictionFails:
		// The API server answers an eviction, whatever the state of the Node.
	default:
		if m.Condition("NodeHealthy").Open() || m.Condition("InfrastructureReady").False() {
			u.Situation = DrainOfDeadNode
		}
	}

	// A refusal is part of a normal rollout, and so no fault. It is listed at once all the same.
	refused := obstacle == conditions.BudgetRefuses || obstacle == conditions.OverlappingBudgets
	k.hasFault = u.Condition.Fault() && !refused
	u = judgeWithTimeout(p, u, k, m.Find("spec"))
	if u.State == InTime && refused {
		u.State = Listed
	}
	return u
}

// mirroredDrain judges a drain that only an owner's summary shows, by the start in its message.
// A drain of normal length is left out, because the summary may be about other machines too.
func mirroredDrain(p *Pool, u Unmet) (Unmet, bool) {
	if len(p.Machines) > 0 || conditions.NamesInstanceFailure(u.Condition) {
		return u, false
	}
	started := conditions.ReadDrain(u.Condition.Message).Started
	if started.IsZero() {
		return u, false
	}

	u.Step = Drain
	u.Kind = Unhealthy
	u.Effect = ProvesWork
	u = judgeWithTimeout(p, u, startClock(tree.Latest(started, u.Object.Watched)), p.MachineSpec())
	return u, u.IsLate() || u.AwaitsTimeout()
}

// judgeWithTimeout judges a step of a deletion for which a Machine can have a timeout.
func judgeWithTimeout(p *Pool, u Unmet, k stepClock, machineSpec model.Value) Unmet {
	u.Since, u.State = k.judge(p.Clock, deletionLimit(machineSpec, u.Step), limits.MachineFault)
	if u.IsLate() || !p.late(u.Since, usualDeletionLimit(u.Step)) {
		return u
	}

	// Progress restarts our clock, but not that of Cluster API.
	started := tree.Earliest(u.Since, conditions.ReadDrain(u.Condition.Message).Started)
	u.TimesOut = started.Add(timeoutOf(machineSpec, u.Step))
	return u
}

// deletionLimit leaves a step the time that its owner has given it.
func deletionLimit(machineSpec model.Value, step Step) time.Duration {
	return max(usualDeletionLimit(step).Duration(), timeoutOf(machineSpec, step)+limits.AfterTimeout.Duration())
}

func usualDeletionLimit(step Step) limits.Limit {
	if step == Drain {
		return limits.Drain
	}
	return limits.Deletion
}

func timeoutOf(machineSpec model.Value, step Step) time.Duration {
	return tree.Timeout(machineSpec, "deletion", TimeoutFields[step])
}
