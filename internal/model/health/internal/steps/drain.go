package steps

import (
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/limits"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/tree"
)

// evaluateDrain decides whether the unfinished drain u of a Machine's Node is overdue. If the Node is
// dead, it sets the Situation, which selects special advice.
func evaluateDrain(p *Pool, u Unmet, times stepTimes) Unmet {
	m := u.Object
	obstacle := conditions.ParseDrainMessage(u.Condition.Message).Obstacle

	// The API server refuses an eviction whatever the state of the Node, so a dead Node is then not the cause.
	evictionRejected := obstacle == conditions.OverlappingBudgets || obstacle == conditions.BudgetRefuses || obstacle == conditions.EvictionFails
	if !evictionRejected && (m.Condition("NodeHealthy").Open() || m.Condition("InfrastructureReady").False()) {
		u.Situation = DrainOfDeadNode
	}

	// A budget's refusal is normal in a rollout, so it is not a failure. It is still listed as a blocker.
	refused := obstacle == conditions.BudgetRefuses || obstacle == conditions.OverlappingBudgets
	times.hasFault = u.Condition.Fault() && !refused
	u = evaluateWithTimeout(p, u, times, m.Find("spec"))
	if u.State == WithinLimit && refused {
		u.State = ListedAsBlocker
	}
	return u
}

// drainInSummary evaluates a drain that is known only from the message of a pool's condition, because
// the input has no Machines. It returns false for a drain of normal length, as the condition may be
// about other machines too.
func drainInSummary(p *Pool, u Unmet) (Unmet, bool) {
	if len(p.Tree.Machines) > 0 || conditions.NamesInstanceFailure(u.Condition) {
		return u, false
	}
	started := conditions.ParseDrainMessage(u.Condition.Message).Started
	if started.IsZero() {
		return u, false
	}

	u.Step = Drain
	u.Kind = Unhealthy
	u.Effect = ImpliesWork
	u = evaluateWithTimeout(p, u, newStepTimes(tree.Latest(started, u.Object.ProgressSeenAt)), p.Tree.MachineSpec())
	return u, u.IsOverdue() || u.AwaitsTimeout()
}

// evaluateWithTimeout evaluates a deletion step for which a Machine can set a timeout. If the step is
// past its usual limit but within that timeout, it records when the timeout ends.
func evaluateWithTimeout(p *Pool, u Unmet, times stepTimes, machineSpec model.Value) Unmet {
	u.Since, u.State = times.evaluate(p.Clock, deletionLimit(machineSpec, u.Step), limits.MachineFault)
	if u.IsOverdue() || !p.isOverdue(u.Since, usualDeletionLimit(u.Step)) {
		return u
	}

	// Progress restarts this plugin's limit, but not Cluster API's timeout.
	started := tree.Earliest(u.Since, conditions.ParseDrainMessage(u.Condition.Message).Started)
	u.TimeoutAt = started.Add(timeoutOf(machineSpec, u.Step))
	return u
}

// deletionLimit returns the usual limit, extended if the Machine sets a longer timeout.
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
	return tree.Timeout(machineSpec, "deletion", TimeoutFieldByStep[step])
}
