package steps

import (
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/limits"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/timestamps"
)

// errorExcuse says whether an update of the control plane explains a provider's error:
//
//	09:00  One commit raises the version of an EKS control plane and its node group.
//	09:01  EKS refuses to upgrade the node group, and the provider reports that as an error.
//	09:40  The control plane is done, and the provider's next attempt succeeds.
//
// The clouds have several messages for that refusal, so only the conditions' times decide.
type errorExcuse int

const (
	notExcused             errorExcuse = iota
	controlPlaneIsUpdating             // from 09:01 to 09:40
	providerWillRetry                  // after 09:40, for the usual time of the provider's next attempt
)

// observeAwaitedControlPlane handles a provider's error that has such an excuse.
func observeAwaitedControlPlane(in *Input, unmet Unmet) (_ observation, isAwaited bool) {
	if in.Tree.Infrastructure == nil {
		return observation{}, false
	}
	update := in.Tree.ControlPlane.Condition(provider.AwaitedControlPlaneCondition(in.Tree.Infrastructure.Kind))
	limit := in.Clock.EffectiveLimit(limits.AwaitedControlPlane.Duration())

	unmet.ReportAs, unmet.PoolEffect, unmet.explainsPoolStatus = Blocking, ProvesPendingWork, true
	switch excuseByUpdate(in, update, limit) {
	case controlPlaneIsUpdating:
		unmet.SpecialCase = AwaitsControlPlaneUpgrade
		return observation{unmet: unmet, limit: afterStart(update.Changed, limit), explain: withPoolCauses}, true
	case providerWillRetry:
		unmet.SpecialCase = ProviderFailure
		return observation{unmet: unmet, limit: noLimit}, true
	default:
		return observation{}, false
	}
}

// excuseByUpdate compares the provider's first error with the condition that tracks the control plane's update.
func excuseByUpdate(in *Input, update tree.Condition, limit time.Duration) errorExcuse {
	controlPlane := in.Tree.ControlPlane
	isNewCluster := in.Tree.Cluster.Condition("ControlPlaneInitialized").False()
	keepsFailing := func(c tree.Condition) bool {
		return conditions.IsFailure(c) && in.HasLasted(c, limits.InfrastructureFault) && !isErrorOfUpdate(in, controlPlane, c)
	}
	if isNewCluster || !update.HasTime() || conditions.IsFailure(update) || slices.ContainsFunc(controlPlane.AbnormalConditions(), keepsFailing) {
		return notExcused
	}

	failsSince, _ := firstProviderError(in)
	if update.Changed.Sub(failsSince) >= limit { // One update after the other must not excuse an error for ever.
		return notExcused
	}

	if conditions.IsAbnormal(update) {
		// An upgrade by several minor versions renews the condition, so it began with the edit.
		began := timestamps.Earliest(update.Changed, controlPlane.EditedAt())
		wasOverdueBefore := began.Sub(failsSince) >= in.Clock.EffectiveLimit(limits.InfrastructureFault.Duration())
		if wasOverdueBefore {
			return notExcused
		}
		return controlPlaneIsUpdating
	}
	if failsSince.Before(update.Changed) && !in.HasLasted(update, limits.InfrastructureFault) {
		return providerWillRetry
	}
	return notExcused
}

// isErrorOfUpdate reports whether a control plane's error began during an update that is still running, or has just
// ended. The AWS provider waits 30 minutes for EKS, and then reports an error until it has reconciled the cluster again.
func isErrorOfUpdate(in *Input, controlPlane *tree.Object, c tree.Condition) bool {
	update := controlPlane.Condition(provider.UpdateBehindError(c.Reason))
	if !update.HasTime() || in.HasLasted(c, limits.AwaitedControlPlane) {
		return false
	}
	if update.True() {
		return !c.Changed.Before(update.Changed) && !in.HasLasted(update, limits.AwaitedControlPlane)
	}
	return c.Changed.Before(update.Changed) && !in.HasLasted(update, limits.InfrastructureFault)
}

// showsOnlyErrorOfBlockingUpdate reports whether a MachinePool's error is that of an update which may still be running:
//
//	09:00  EKS begins to update twelve nodes, one after the other.
//	09:30  The provider stops waiting, reports that as an error, and waits again.
//	10:00  The update ends, and only then does the provider clear the error.
//
// Nodes are missing meanwhile, so the group's own status says whether it has ever worked.
func showsOnlyErrorOfBlockingUpdate(in *Input) bool {
	group, desired := in.Tree.Infrastructure, in.Tree.Counts.Desired
	if group == nil || desired == nil || !poolspec.IsTrue(group.Find("status", "ready")) {
		return false
	}
	failures := lists.Filter(group.AbnormalConditions(), func(c tree.Condition) bool {
		return conditions.IsFailure(c) && c.Type != "Ready" // Ready only sums up the others.
	})
	isUnexcused := func(c tree.Condition) bool {
		return !provider.IsErrorOfBlockingUpdate(group.Kind, c.Message) || !c.HasTime() || in.Clock.IsOverdue(c.Changed, updateLimit(*desired))
	}
	return len(failures) > 0 && !slices.ContainsFunc(failures, isUnexcused)
}

// isLeftoverError reports whether an error only records a read that failed earlier in a running update. The GCP
// provider resets Ready only when the update has ended, but it lists the instances only if all reads succeed.
func isLeftoverError(in *Input, c tree.Condition) bool {
	group := in.Tree.Infrastructure
	if group == nil || !group.Condition(provider.UpdateCondition(group.Kind)).True() {
		return false
	}
	ready := group.Condition("Ready")
	isOtherFailure := func(other tree.Condition) bool { return other.Type != ready.Type && conditions.IsFailure(other) }
	if !ready.HasTime() || c.Reason != ready.Reason || slices.ContainsFunc(group.AbnormalConditions(), isOtherFailure) {
		return false
	}
	return conditions.FieldEditedAt(group.Object, "spec", "providerIDList").After(ready.Changed)
}

// ShowsProviderError reports whether the provider of a MachinePool or managed control plane reports an error that is
// not known to be over.
func (in *Input) ShowsProviderError() bool {
	_, found := firstProviderError(in)
	return found
}

// firstProviderError returns the time of the oldest such error. Retries renew the times of some conditions.
func firstProviderError(in *Input) (since time.Time, found bool) {
	for _, o := range in.Tree.PoolLevelObjects {
		for _, c := range o.AbnormalConditions() {
			if isProviderError(in, o, c) && !isLeftoverError(in, c) {
				since, found = timestamps.Earliest(since, c.Changed), true
			}
		}
	}
	return since, found
}
