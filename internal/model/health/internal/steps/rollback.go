package steps

import (
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

const (
	// silentRollbackStep is how long a provider may take to replace one instance without reporting it.
	silentRollbackStep = 15 * time.Minute
	// longestSilentRollback keeps an autoscaler, which also changes the instances, from extending that for ever.
	longestSilentRollback = 24 * time.Hour
)

// MayBeRollingBack reports whether kubelets that are newer than the pool's version may be about to be
// replaced. Otherwise the cloud or the operating system has upgraded them, and the pool is settled.
func MayBeRollingBack(in *Input) bool {
	isRollout := func(work chain.Link) bool {
		return !slices.Contains([]string{"ScalingUp", "ScalingDown", "Remediating"}, work.Type)
	}
	return slices.ContainsFunc(in.RunningWork(), isRollout) || mayRollBackSilently(in)
}

// mayRollBackSilently covers the providers that report a rollout late or never:
//
//	09:00  The version of a MachinePool is lowered. AWS begins an instance refresh, and all conditions stay True.
//	09:08  The first instance is replaced, and Cluster API updates spec.providerIDList.
//
// managedFields do not show which field an edit changed, so any edit by the version's manager counts.
func mayRollBackSilently(in *Input) bool {
	pool := in.Tree.Pool
	versionWritten := tree.Latest(
		conditions.FieldEditedAt(pool.Object, "spec", "template", "spec", "version"),
		conditions.FieldEditedAt(pool.Object, "spec", "version"),
	)
	if !versionWritten.After(pool.CreatedAt.Add(clockSkew)) || !providerLowersVersion(in.Tree) {
		return false
	}
	timer := in.Clock.Timer
	return !timer.Reached(versionWritten.Add(longestSilentRollback)) && !timer.Reached(pool.EditedAt().Add(silentRollbackStep))
}

// providerLowersVersion reports whether a provider may apply a lower version without outdated Machines
// that would show it.
func providerLowersVersion(t *tree.Tree) bool {
	if t.IsMachinePool() {
		ref := t.InstanceReference(t.Pool)
		return provider.MachinePool(ref.Group, ref.Kind).MayLowerVersion()
	}
	return t.IsControlPlane() && slices.Contains(provider.ControlPlane(t.Pool.Group(), t.Pool.Kind).Fields(provider.InPlace, ""), "version")
}
