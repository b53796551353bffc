package steps

import (
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kubelet"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// NewerKubelet is the reason that PossiblyIgnoredRollback gives.
const NewerKubelet = "NewerKubelet"

const (
	// silentRollbackStart is how long a provider may take to give the first machine a lower version.
	silentRollbackStart = 15 * time.Minute
	// silentRollbackStep is how long it may take for each further machine, including a slow drain.
	silentRollbackStep = time.Hour
	// longestPatchRollback keeps an autoscaler, which also changes the instances, from extending that for ever.
	longestPatchRollback = 24 * time.Hour
)

// MayBeRollingBack reports whether kubelets that are newer than the pool's version may be about to be
// replaced. Otherwise the cloud or the operating system has upgraded them, and the pool is settled.
// running are the versions of all the pool's kubelets.
func MayBeRollingBack(in *Input, running []string) bool {
	isRollout := func(work chain.Link) bool {
		return !slices.Contains([]string{"ScalingUp", "ScalingDown", "Remediating"}, work.Type)
	}
	return slices.ContainsFunc(in.RunningWork(), isRollout) || mayRollBackSilently(in, running)
}

// mayRollBackSilently covers the providers that report a rollout late or never:
//
//	09:00  The version of a MachinePool is lowered. AWS begins an instance refresh, and all conditions stay True.
//	09:08  The first instance is replaced, and Cluster API updates spec.providerIDList.
//
// managedFields do not show which field an edit changed, so any edit by the version's manager counts.
// It may have been mere scaling, so a machine with the requested version must soon confirm the rollback.
func mayRollBackSilently(in *Input, running []string) bool {
	pool, timer := in.Tree.Pool, in.Clock.Timer
	versionWritten := conditions.FieldEditedAt(pool.Object, versionField(in.Tree)...)
	if !versionWritten.After(pool.CreatedAt.Add(clockSkew)) || !providerLowersVersion(in.Tree) {
		return false
	}

	requested := pool.Find(versionField(in.Tree)...).Text()
	isRequested := func(v string) bool { return v != "" && kubelet.Compare(v, requested) == kubelet.AsRequested }
	switch {
	case !slices.ContainsFunc(running, isRequested):
		return !timer.Reached(versionWritten.Add(silentRollbackStart))
	case slices.ContainsFunc(running, func(v string) bool { return hasNewerMinor(v, requested) }):
		return true // The rollback is half done, however long ago it stopped.
	}
	// Patches also differ in a settled pool, because Flatcar upgrades a kubelet some time after its boot.
	return !timer.Reached(versionWritten.Add(longestPatchRollback)) && !timer.Reached(pool.EditedAt().Add(silentRollbackStep))
}

// PossiblyIgnoredRollback finds kubelets that are a minor version ahead of the pool. Either a rollback has
// replaced nothing, or the pool's version is merely outdated, and the objects look the same in both cases.
func PossiblyIgnoredRollback(in *Input) (_ chain.Link, found bool) {
	pool := in.Tree.Pool
	requested := pool.Find(versionField(in.Tree)...).Text()
	newer := slices.IndexFunc(in.KubeletVersions, func(v string) bool { return hasNewerMinor(v, requested) })
	if newer < 0 || !providerLowersVersion(in.Tree) {
		return chain.Link{}, false
	}

	written := conditions.FieldEditedAt(pool.Object, versionField(in.Tree)...)
	neverEdited := !written.IsZero() && !written.After(pool.CreatedAt.Add(clockSkew))
	message := "kubelet " + in.KubeletVersions[newer] + " is newer than the requested " + requested + ": either a rollback has not replaced the machines, or the requested version is outdated"
	return chain.Link{Object: pool.Object, Reason: NewerKubelet, Message: chain.Sanitize(message), At: pool.Get(versionField(in.Tree)...)}, !neverEdited
}

func hasNewerMinor(running, requested string) bool {
	return kubelet.Compare(running, requested) == kubelet.Newer && version.ParseOrZero(running).Minor() > version.ParseOrZero(requested).Minor()
}

func versionField(t *tree.Tree) []string {
	if t.IsControlPlane() {
		return []string{"spec", "version"}
	}
	return []string{"spec", "template", "spec", "version"}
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
