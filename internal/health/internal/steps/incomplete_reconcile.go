package steps

import (
	"cmp"
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/limits"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/timestamps"
)

// incompleteReconcile finds an error of HyperShift's operator that sets no condition to False. The
// operator writes a NodePool's conditions in a fixed order, so one that is missing or out of date shows
// where it returned early. A ReconcileError Event may say why.
func incompleteReconcile(in *Input) []observation {
	if !in.Tree.IsNodePool() || in.Tree.Paused {
		return nil
	}
	if slices.ContainsFunc(in.Tree.Pool.Conditions(), conditions.StopsNodePoolReconcile) {
		return nil // a condition does report the error
	}
	end, endsEarly := findEarlyEnd(in)
	if !endsEarly {
		return nil
	}

	unmet := Unmet{Step: OperatorReconcile, Object: in.Tree.Pool, Since: end.since, ReportAs: Stalled, PoolEffect: ProvesPendingWork}
	unmet.Condition = tree.Condition{Reason: "ReconcileIncomplete", Message: end.message, Value: in.Tree.Pool.Get("status", "conditions")}

	reader := in.ChainReader()
	if event, found := reader.LatestWarning(in.Tree.Pool, timestamps.Latest(end.since, reader.EventRetentionStart())); found {
		return []observation{withReconcileError(in, unmet, event)}
	}
	if end.since.IsZero() || in.AwaitedControllerAction != nil {
		return []observation{{unmet: unmet, limit: noLimit}} // the general check for stalls, stalledWork, has the limits for these cases
	}

	unmet.SpecialCase = OperatorReportsNothing
	return []observation{{unmet: unmet, limit: after(limits.SilentOperator.Duration())}}
}

// withReconcileError makes the Event the cause. That shortens the limit, except in a new cluster,
// where the operator may be waiting for the control plane.
func withReconcileError(in *Input, unmet Unmet, event chain.Link) observation {
	unmet.Causes = []chain.Link{event}
	unmet.Since = timestamps.Latest(unmet.Since, event.Since)
	if in.Tree.DuringClusterStartup(unmet.Since) {
		return observation{unmet: unmet, limit: after(limits.SilentOperator.Duration())}
	}
	return observation{unmet: unmet, limit: after(limits.ReconcileError.Duration())}
}

// earlyEnd describes a reconcile that returns before its work is done.
type earlyEnd struct {
	message string
	since   time.Time // zero if unknown
}

// findEarlyEnd looks for three signs: a condition that was written for an older generation, an action that
// the operator is known to owe, and a new NodePool that has no MachineDeployment.
func findEarlyEnd(in *Input) (earlyEnd, bool) {
	pool := in.Tree.Pool
	observed := pool.ObservedGeneration()
	untouched := observed == 0 && len(pool.Conditions()) == 0
	if untouched || observed < pool.Generation() {
		return earlyEnd{}, false // the operator has not seen this generation yet
	}

	firstAbsent := ""
	for _, typ := range conditions.AlwaysWrittenTypes {
		c := pool.Condition(typ)
		if c.Type == "" {
			firstAbsent = cmp.Or(firstAbsent, typ)
		} else if isForOldGeneration(in, c) {
			message := "the HyperShift operator does not finish reconciling the NodePool (condition " + typ + " is out of date)"
			return earlyEnd{message: message, since: timestamps.Latest(pool.EditedAt(), pool.WatchSawProgressAt)}, true
		}
	}

	if in.AwaitedControllerAction != nil && in.AwaitedControllerAction.Step == OperatorReconcile {
		message := in.AwaitedControllerAction.Condition.Message
		return earlyEnd{message: message, since: tree.LastActivity(pool, in.Tree.ClusterAPIPool)}, message != ""
	}

	if clusterAPIPoolExists(in) || in.Tree.WantsNoMachines || in.Tree.Availability == tree.Available {
		return earlyEnd{}, false // the operator got as far as it had to
	}

	machines := pool.Condition("AllMachinesReady")
	switch {
	case machines.Reason == "NotFound":
		message := "the HyperShift operator has created no machines"
		return earlyEnd{message: message, since: tree.LastActivity(pool)}, true
	case machines.Type == "" && pool.Condition("UpdatingConfig").Type == "":
		message := "the HyperShift operator does not finish reconciling the NodePool, and so has not set the condition " + firstAbsent
		return earlyEnd{message: message, since: tree.LastActivity(pool)}, true
	}
	return earlyEnd{}, false
}

// isForOldGeneration reports whether the operator has yet to write a condition for the current spec.
func isForOldGeneration(in *Input, c tree.Condition) bool {
	older := c.ObservedGeneration > 0 && c.ObservedGeneration < in.Tree.Pool.Generation()
	return older && !conditions.IsNeverRewritten(c, in.Tree.Pool.Object)
}

func clusterAPIPoolExists(in *Input) bool {
	if in.Tree.ClusterAPIPool != nil || len(in.Tree.Machines) > 0 {
		return true
	}
	// The operator copies Ready from the MachineDeployment, and records a version when that is complete.
	return in.Tree.Pool.Condition("Ready").Type != "" || in.Tree.Pool.Find("status", "version").Text() != ""
}
