package evaluate

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/predict"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/size"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/syncplan"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// Suppose that a change moves the values of a HelmRelease out of git, and also upgrades its 30 machines. Only the base
// renders, so the release is approved as a whole. That approval must not lift the limit on machines, so the pools of
// the base count as unknown.

// withLostPools adds the pools whose units no longer render to those that the approval of a unit covers.
func withLostPools(evaluated mgmtResult, requests requestIndex, gaps []Gap) mgmtResult {
	if len(evaluated.lostPools) == 0 {
		return evaluated
	}
	counted := unitsWhosePoolsCount(gaps)
	sizes := size.NewReader(evaluated.mgmt)
	for _, lost := range evaluated.lostPools {
		request := requests.byUnit[lost.Unit]
		if !counted[lost.Unit] || request == nil {
			continue
		}
		outcome := evaluated.mgmt.OutcomeOfPool(lost.Pool.Rollout)
		pool := asUnknown(lost.Pool, syncplan.LastManifest(outcome))
		if pool.IsCluster() && pool.Machines == nil {
			pool.Most = sizes.MostInTopology(pool.Rollout)
		}
		if harmOf(pool.Rollout) != machinesStay { // It has machines.
			evaluated.coveredPools = append(evaluated.coveredPools, possibleRollout{pool: pool, definition: outcome, request: request, lostBy: lost.Unit})
		}
	}
	return evaluated
}

// unitsWhosePoolsCount leaves out a unit that needs downloads in both revisions, and lacks only those. That is a
// routine upgrade whose old chart is in the cache, and no approval could end the error about the limit.
func unitsWhosePoolsCount(gaps []Gap) target.UnitSet {
	counted := target.UnitSet{}
	for _, g := range gaps {
		base := target.Counterpart(g.Unit)
		if g.InBase || !g.Blocks() || g.LeavesOutputUsable() || base == nil || base.FromCluster {
			continue
		}
		if !g.LacksDownload() || base.IsLocal() {
			counted[g.Unit] = true
		}
	}
	return counted
}

// asUnknown replaces the verdict of a pool that only looks removed. old is the manifest that defines the pool.
func asUnknown(removed verdict.Pool, old *model.Object) verdict.Pool {
	if removed.IsNodePool() {
		return verdict.OfNodePool(predict.Change{
			Namespace: removed.Namespace, Name: removed.Name, Change: "update", Rolls: nodepool.Unknown, Machines: removed.Machines, Reasons: []string{},
		}, model.NewBuilder().Snapshot().With(old))
	}
	r := *removed.Rollout
	r.Rolls, r.How, r.Because = rollout.Unknown, "", []rollout.Cause{}
	return verdict.Of(&r)
}

func indexLostPools(mgmtResults []mgmtResult) map[model.Reference]possibleRollout {
	index := map[model.Reference]possibleRollout{}
	for _, evaluated := range mgmtResults {
		for _, r := range evaluated.coveredPools {
			if r.lostBy != nil {
				index[r.definition.Reference] = r
			}
		}
	}
	return index
}

func manifestsOf(lost map[model.Reference]possibleRollout) []*model.Object {
	var manifests []*model.Object
	for _, r := range lost {
		manifests = append(manifests, syncplan.LastManifest(r.definition))
	}
	return manifests
}
