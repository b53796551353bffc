package steps

import (
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/limits"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/timestamps"
)

// observeReadiness chooses the time limit for a condition that says that the pool or its machines are
// not ready. An error of the provider gets minutes, while a summary such as MachinesReady can be False
// throughout a healthy rollout. matters is false if the condition is expected, or repeats an earlier step.
func observeReadiness(in *Input, unmet Unmet, earlier UnmetList) (observed observation, matters bool) {
	c := unmet.Condition
	unmet.Since = readinessStart(in, unmet)
	alreadyExplained := earlier.anyExplainsPoolStatus() // by a step that was found before, such as that of a Machine

	isError := isProviderError(in, unmet.Object, c)
	if isError {
		if awaited, isAwaited := observeAwaitedControlPlane(in, unmet); isAwaited {
			return awaited, true
		}
	}

	switch {
	case isError && isLeftoverError(in, c):
		return observation{}, false
	case isError && isErrorOfUpdate(in, unmet.Object, c):
		unmet.ReportAs, unmet.SpecialCase = Blocking, ErrorOfRunningUpdate
		return observation{unmet: unmet, limit: noLimit}, true
	case isError && showsOnlyErrorOfBlockingUpdate(in):
		unmet.ReportAs, unmet.SpecialCase = Blocking, ErrorOfRunningUpdate
		unmet.PoolEffect, unmet.explainsPoolStatus = ProvesPendingWork, true
		return observation{unmet: unmet, limit: noLimit}, true
	case isError && !alreadyExplained:
		return observeProviderError(in, unmet), true
	case in.Tree.WantsNoMachines && in.Tree.IsControlPlane() && merelyNotReady(c):
		return observation{}, false // a hosted control plane without replicas is never ready
	case c.Role() == conditions.ProviderDefined:
		return observeProviderCondition(in, unmet, earlier)
	case alreadyExplained, isExpectedWait(in, c):
		return observation{}, false
	}
	return observeSummary(in, unmet, earlier), true
}

// isExpectedWait reports whether a summary is abnormal only because the pool is scaled to zero, or is
// being updated by its provider.
func isExpectedWait(in *Input, summary tree.Condition) bool {
	if conditions.IsFailure(summary) {
		return false
	}
	isAboutRemainingMachines := summary.NamesMachines()
	if in.Tree.WantsNoMachines && !isAboutRemainingMachines {
		return true
	}
	_, updating := providerUpdate(in)
	return updating
}

// merelyNotReady is true for a condition that is named like Ready, and reports no fault.
func merelyNotReady(c tree.Condition) bool {
	return conditions.IsReadinessType(c) && !conditions.IsFailure(c)
}

// readinessStart returns when the wait began, without the time in which the pool could not have been ready.
func readinessStart(in *Input, unmet Unmet) time.Time {
	start := unmet.Since
	// ROSA can refuse an upgrade with another message at each retry, which renews the condition's time.
	if unmet.Condition.IsRefusedActivity() {
		return timestamps.Earliest(start, conditions.FieldEditedAt(unmet.Object.Object, "spec", "version"))
	}

	// A pool that is still starting had to wait for its cluster.
	if !conditions.IsFailure(unmet.Condition) && in.Tree.Availability != tree.Available {
		start = timestamps.Latest(start, in.Tree.ClusterReadyAt())
	}

	// A hosted control plane that wakes up has not been ready since it was scaled to zero.
	scalable := in.Tree.IsHostedControlPlane() && poolspec.SizeOf(in.Tree.Pool.Object).Replicas.Exists()
	if scalable && merelyNotReady(unmet.Condition) {
		start = timestamps.Latest(start, in.Tree.Pool.EditedAt())
	}
	return start
}

// isProviderError reports whether a condition shows a failure of a provider-managed pool or control plane.
func isProviderError(in *Input, o *tree.Object, c tree.Condition) bool {
	switch {
	case !in.Tree.ProviderReplacesInstances():
		return false
	case conditions.IsFailure(c) && c.Severity() == "Error":
		return true
	case !c.False() || !conditions.IsReadinessType(c):
		return false
	case in.Tree.Infrastructure == nil: // The input lacks the provider's object.
		return provider.IsPoolFailure(c.Reason) // a MachinePool copies a reason such as ScaleSetProvisionFailed
	}

	// Azure gives a failed scale set the severity Info, so only its state field shows the failure.
	_, failed := chain.FailedState(in.Tree.Infrastructure)
	return failed && o == in.Tree.Infrastructure
}

func observeProviderError(in *Input, unmet Unmet) observation {
	unmet.ReportAs = Blocking
	unmet.SpecialCase = ProviderFailure

	// The provider cannot apply a change to its scaling group. That is pending work, although no
	// counter shows it.
	if unmet.Object == in.Tree.Infrastructure && in.HasLasted(unmet.Condition, limits.InfrastructureFault) {
		unmet.PoolEffect = ProvesPendingWork
	}
	return observation{unmet: unmet, limit: after(limits.InfrastructureFault.Duration()), listedAtOnce: true, explain: withPoolCauses}
}

// observeProviderCondition handles a condition type that only a provider defines. Its meaning is unknown,
// so the severity and the availability of the pool decide.
func observeProviderCondition(in *Input, unmet Unmet, earlier UnmetList) (observed observation, matters bool) {
	c := unmet.Condition
	available := in.Tree.Availability == tree.Available

	if c.Severity() == "Info" {
		_, updating := providerUpdate(in)
		poolWorksMeanwhile := unmet.Object == in.Tree.Infrastructure && available
		if updating || poolWorksMeanwhile {
			return observation{}, false
		}
	}

	// The condition blocks nothing if it only names an activity, or the pool works without it.
	notTheObstacle := available || earlier.anyExplainsPoolStatus()
	if conditions.IsActivityType(c) || notTheObstacle {
		unmet.PoolEffect = BlocksNothing
	}

	limit, hasLimit := providerConditionLimit(c)
	return observation{unmet: unmet, limit: after(limit), explain: withPoolCausesOrStalled}, hasLimit
}
