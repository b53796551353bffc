package evaluate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/argocd"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/size"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// A pool that grows from 2 to 5 with a new template replaces two machines, because the other three are created from
// that template. That lowers the count for maxMachines, so it must be certain. All five count if the pool may have
// them already, or may get them before the template arrives.

// countAddedMachines sets ScaledUp for the pools that roll and grow.
func countAddedMachines(mgmt management.Cluster, sizes *size.Reader, holds *holdReader, pools []verdict.Pool) {
	if mgmt.Base == nil {
		return
	}
	for _, p := range pools {
		startsNow := p.Rolls == rollout.Yes && p.Due.IsZero() && !p.UnderWay && p.Upgrade == "" && !p.MayRollLate()
		if !startsNow || p.How == rollout.Deleted || p.How == rollout.InPlace || p.GatedScaleDown != nil || mgmt.IsUnaffected(verdict.DefinitionOf(p.Rollout)) {
			continue
		}
		if sizes.Growth(p.Rollout, nil) == 0 || !arrivesAtOnce(mgmt, p.Rollout) {
			continue
		}
		h := holds.of(p.Rollout)
		if hasUnknownHolds := isWrittenInCluster(p.Rollout) && h.progress == nil; !hasUnknownHolds && !h.wasHeld && !h.after.IsSet() {
			p.ScaledUp = sizes.Growth(p.Rollout, h.existing)
		}
	}
}

// arrivesAtOnce reports whether one sync applies a pool's only definition, and each existing object that changes with it.
func arrivesAtOnce(mgmt management.Cluster, r *rollout.Rollout) bool {
	pool := mgmt.OutcomeOfPool(r)
	if pool == nil { // The input is plain files, which are applied together.
		return true
	}
	if len(pool.RenderedInHead) != 1 || len(pool.Old) != 1 || len(pool.Further) > 0 {
		return false
	}
	mayFollowPool := func(o target.DeliveredObject) bool { return mayArriveLater(o, pool.RenderedInHead[0]) }
	return !slices.ContainsFunc(append(slices.Clip(r.Inputs), verdict.ClusterOf(r)), func(ref model.Reference) bool {
		input := mgmt.Scope.Outcome(ref)
		return input != nil && input.Changes() && len(input.Old) > 0 && slices.ContainsFunc(input.RenderedInHead, mayFollowPool)
	})
}

// mayArriveLater reports whether another sync applies an object than the first, or a later wave of Argo CD's.
func mayArriveLater(o, first target.DeliveredObject) bool {
	isOfOtherSync := o.Unit != first.Unit && (o.Unit.IsControllerManaged() || first.Unit.IsControllerManaged())
	return isOfOtherSync || argocd.SyncWaveOf(o.Object.Object) > argocd.SyncWaveOf(first.Object.Object)
}
