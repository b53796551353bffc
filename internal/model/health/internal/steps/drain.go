package steps

import (
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/limits"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/tree"
)

// evaluateDrain decides whether the drain of a Machine's Node is overdue. Cluster API's message says what
// the drain waits for. Pods on a dead Node may never terminate, so that case gets special advice.
func evaluateDrain(in *Input, unmet Unmet, times stepTimes) Unmet {
	m := unmet.Object
	obstacle := conditions.ParseDrainMessage(unmet.Condition.Message).Obstacle

	// The API server refuses an eviction whatever the state of the Node, so a dead Node is then not the cause.
	refusedByBudget := obstacle == conditions.BudgetRefuses || obstacle == conditions.OverlappingBudgets
	evictionFails := refusedByBudget || obstacle == conditions.EvictionFails
	nodeIsDead := conditions.IsAbnormal(m.Condition("NodeHealthy")) || m.Condition("InfrastructureReady").False()
	if nodeIsDead && !evictionFails {
		unmet.SpecialCase = DrainOfDeadNode
	}

	// A budget's refusal is normal in a rollout, so it is not a failure. It is still listed as a blocker.
	times.hasFault = conditions.IsFailure(unmet.Condition) && !refusedByBudget
	unmet = evaluateWithTimeout(in, unmet, times, m.Find("spec"))
	if unmet.State == WithinLimit && refusedByBudget {
		unmet.State = BlockingWithinLimit
	}
	return unmet
}

// drainInSummary evaluates a drain that is known only from the message of a pool's condition, because
// the input has no Machines. It returns false for a drain of normal length, as the condition may be
// about other machines too.
func drainInSummary(in *Input, unmet Unmet) (Unmet, bool) {
	if len(in.Tree.Machines) > 0 || conditions.NamesInstanceFailure(unmet.Condition) {
		return unmet, false
	}
	started := conditions.ParseDrainMessage(unmet.Condition.Message).Started
	if started.IsZero() {
		return unmet, false
	}

	unmet.Step = Drain
	unmet.ReportAs = Unhealthy
	unmet.PoolEffect = ProvesPendingWork
	unmet = evaluateWithTimeout(in, unmet, newStepTimes(tree.Latest(started, unmet.Object.WatchSawProgressAt)), in.Tree.MachineSpec())
	return unmet, unmet.IsOverdue() || unmet.AwaitsTimeout()
}

// evaluateWithTimeout applies the time limit to a deletion step for which a Machine can set a timeout.
// With nodeDrainTimeoutSeconds: 1800, a drain is judged like this:
//
//	after 15 minutes  It is slower than usual. TimeoutAt tells the user when Cluster API gives up.
//	after 32 minutes  It is overdue, because Cluster API should have moved on.
func evaluateWithTimeout(in *Input, unmet Unmet, times stepTimes, machineSpec model.Value) Unmet {
	unmet.Since, unmet.State = times.evaluate(in.Clock, deletionLimit(machineSpec, unmet.Step), limits.MachineFault)
	if unmet.IsOverdue() || !in.isOverdue(unmet.Since, usualDeletionLimit(unmet.Step)) {
		return unmet
	}

	// Progress restarts this plugin's limit, but not Cluster API's timeout.
	started := tree.Earliest(unmet.Since, conditions.ParseDrainMessage(unmet.Condition.Message).Started)
	unmet.TimeoutAt = started.Add(timeoutOf(machineSpec, unmet.Step))
	return unmet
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
