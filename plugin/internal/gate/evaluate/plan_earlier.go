package evaluate

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/poolplan"
)

// The old manifests may not describe the running machines, because an earlier change may still wait. A cluster or a
// dump shows what runs.

// earlierFacts says how a pool differs from its old manifest, or may.
func (p *planner) earlierFacts(r *rollout.Rollout, holds poolHolds) poolplan.Earlier {
	var earlier poolplan.Earlier
	if g := holds.progress; g != nil {
		earlier.MayBeBehind, earlier.Released = g.Behind == topology.Possibly, g.Released
		if g.IsMissing {
			earlier.Machines = new(0)
		}
	}
	pool := holds.existing
	if pool == nil {
		return earlier
	}

	running := poolspec.RunningOf(pool, p.machineSetsOf(pool))
	earlier.Version = versionIn(running.OldestVersion()).shown
	if asked := writtenVersionOf(pool).shown; isWrittenInCluster(r) && (earlier.Version == "" || poolspec.SameRelease(earlier.Version, asked)) {
		earlier.Version = asked
	}
	// A pool that nothing stops is on its way to its size, and may have a further machine during a rollout.
	keptScaling := poolspec.OwnPause(pool).StopsOnlyRollouts() && !hasNeverHadMachines(pool) && !p.wasClusterPaused(r.Namespace, r.Cluster)
	if holds.wasHeld && !keptScaling && !hasNoMachines(r) {
		earlier.Machines = running.Machines
	}
	earlier.Released = earlier.Released || holds.resumesScaling && running.Machines == nil
	return earlier
}

func (p *planner) machineSetsOf(pool *model.Object) []*model.Object {
	if pool.GroupKind() != model.MachineDeploymentKind || pool.Rendered() {
		return nil
	}
	if p.machineSets == nil {
		p.machineSets = map[model.Reference][]*model.Object{}
		for _, set := range p.mgmt.Base.List(model.MachineSetKind, "") {
			for _, owner := range set.Find("metadata", "ownerReferences").Items() {
				ref := model.Reference{GroupKind: model.RefKind(owner), Namespace: set.Namespace, Name: owner.Find("name").Text()}
				p.machineSets[ref] = append(p.machineSets[ref], set)
			}
		}
	}
	return p.machineSets[pool.Reference()]
}

func (p *planner) wasClusterPaused(namespace, name string) bool {
	return poolspec.ClusterPause(p.mgmt.Base.Find(model.Reference{GroupKind: model.ClusterKind, Namespace: namespace, Name: name})).Active()
}

// rowsOfResumedDeletions returns a row for each pool that was removed while its Cluster was paused, if that pause
// ends. Neither state has a manifest of such a pool, so it has no verdict.
func (p *planner) rowsOfResumedDeletions(hasVerdict map[model.Reference]bool) []poolplan.Row {
	if p.mgmt.Base == nil || p.mgmt.Change.ComparesRevisions() {
		return nil
	}
	pools := slices.Concat(p.mgmt.Base.List(model.MachineDeploymentKind, ""), p.mgmt.Base.List(model.MachinePoolKind, ""))
	return lists.FilterMap(pools, func(o *model.Object) (poolplan.Row, bool) {
		r := &rollout.Rollout{Kind: o.Kind, Namespace: o.Namespace, Name: o.Name, Cluster: o.Find("spec", "clusterName").Text()}
		if _, isGenerated := o.Label(wellknown.TopologyOwnedLabel); isGenerated {
			ofDeployment, _ := o.Label(wellknown.TopologyDeploymentNameLabel)
			ofMachinePool, _ := o.Label(wellknown.TopologyPoolNameLabel)
			r.Pool = cmp.Or(ofDeployment, ofMachinePool)
		}
		if hasVerdict[o.Reference()] || !p.resumesDeletion(r, o) {
			return poolplan.Row{}, false
		}
		earlier := p.earlierFacts(r, poolHolds{existing: o, wasHeld: true})
		machines := cmp.Or(earlier.Machines, poolspec.SizeOf(o).Replicas.Count())
		return poolplan.Row{
			Kind: r.Kind, Namespace: r.Namespace, Name: r.Name, Cluster: r.Cluster, Pool: r.Pool, LacksVerdict: true,
			Size:    poolplan.SizeChange{From: &poolplan.Size{Replicas: machines}},
			Version: poolplan.VersionChange{From: earlier.Version},
			Effects: []poolplan.Effect{{Action: poolplan.Deleted, Machines: machines, Conditions: []poolplan.Condition{poolplan.UnderWay}}},
		}, true
	})
}

func (p *planner) resumesDeletion(r *rollout.Rollout, pool *model.Object) bool {
	ref := model.Reference{GroupKind: model.ClusterKind, Namespace: r.Namespace, Name: r.Cluster}
	old, cluster := p.mgmt.Base.Find(ref), p.mgmt.Desired.Find(ref)
	if old == nil || cluster == nil || pool.Rendered() || !p.mgmt.ShouldReport(cluster) || poolspec.PauseAnnotation(pool.Value).Present() {
		return false
	}
	if pool.Find("metadata", "deletionTimestamp").Exists() {
		return poolspec.ClusterPause(old).Active() && !poolspec.ClusterPause(cluster).Active()
	}
	endsPause := poolspec.TopologyPause(old).Active() && !poolspec.TopologyPause(cluster).Active()
	return endsPause && r.Pool != "" && !r.TopologyEntry(old).Present() && !r.TopologyEntry(cluster).Present()
}
