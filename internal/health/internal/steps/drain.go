package steps

import (
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/limits"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/timestamps"
)

// observeDrain describes the drain of a Machine's Node. Cluster API's message says what
// the drain waits for. Pods on a dead Node may never terminate, so that case gets special advice.
func observeDrain(unmet Unmet, times stepTimes) observation {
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
	return observation{unmet: unmet, limit: limitWithTimeout(times, m.Find("spec")), listedAtOnce: times.hasFault || refusedByBudget}
}

// drainInSummary evaluates a drain that is known only from the message of a pool's condition, because
// the input has no Machines. It returns false for a drain of normal length, as the condition may be
// about other machines too.
func drainInSummary(in *Input, unmet Unmet) (observation, bool) {
	if len(in.Tree.Machines) > 0 || conditions.NamesInstanceFailure(unmet.Condition) {
		return observation{}, false
	}
	started := conditions.ParseDrainMessage(unmet.Condition.Message).Started
	if started.IsZero() {
		return observation{}, false
	}

	unmet.ReportAs = Unhealthy
	unmet.PoolEffect = ProvesPendingWork
	times := newStepTimes(timestamps.Latest(started, unmet.Object.WatchSawProgressAt))
	observed := observation{unmet: unmet, limit: limitWithTimeout(times, in.Tree.MachineSpec())}
	drain := applyLimit(in, observed)
	return observed, drain.IsOverdue() || drain.AwaitsTimeout()
}

// limitWithTimeout returns the time limit of a deletion step for which a Machine can set a timeout.
// With nodeDrainTimeoutSeconds: 1800, a drain is judged like this:
//
//	after 15 minutes  It is slower than usual. TimeoutAt tells the user when Cluster API gives up.
//	after 32 minutes  It is overdue, because Cluster API should have moved on.
func limitWithTimeout(times stepTimes, machineSpec model.Value) timeLimit {
	return func(in *Input, unmet Unmet) timing {
		extendedLimit := times.limit(deletionLimit(machineSpec, unmet.Step), limits.MachineFault)
		measured := extendedLimit(in, unmet)
		if measured.state == Overdue || !in.isOverdue(measured.since, usualDeletionLimit(unmet.Step)) {
			return measured
		}

		// Progress restarts this plugin's limit, but not Cluster API's timeout.
		started := timestamps.Earliest(measured.since, conditions.ParseDrainMessage(unmet.Condition.Message).Started)
		measured.timeoutAt = started.Add(timeoutOf(machineSpec, unmet.Step))
		return measured
	}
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
