package delivered

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/predict"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/size"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/syncplan"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// The rules give a verdict to the pools that they can compare. But a sync also deletes machines when it
// prunes a NodePool, a HostedCluster, a MachineSet or a single Machine. This file adds blank verdicts for
// those, which reviseVerdicts then marks as deleted, and notes the pools that are not pruned.
//
// An Outcome says what the sync does to one object. Its actions from MayDelete on may delete the object.

func isReported(mgmt management.Cluster, o *apply.Outcome) bool {
	object := syncplan.LastManifest(o)
	return object != nil && mgmt.ShouldReport(object)
}

// verdictsForDeletedObjects gives a verdict to each deleted object with machines for which the rules have none.
func verdictsForDeletedObjects(mgmt management.Cluster) []verdict.Pool {
	var out []verdict.Pool
	for _, o := range mgmt.SyncPlan.Outcomes() {
		switch {
		case !syncplan.MayDelete(o), !isReported(mgmt, o):
		case o.GroupKind == manifest.NodePool && len(o.Desired) == 0:
			out = append(out, verdict.OfNodePool(removedNodePool(o), mgmt.Desired, mgmt.Base))
		case hasMachinesWithoutVerdict(mgmt.SyncPlan, o):
			out = append(out, newVerdict(o))
		}
	}
	return out
}

func removedNodePool(o *apply.Outcome) predict.Change {
	removed := predict.Change{Namespace: o.Namespace, Name: o.Name, Change: predict.Removed}
	if object := syncplan.LastManifest(o); management.CameFromAPIServer(object) || !o.IgnoresSize() {
		removed.Machines = cmp.Or(poolspec.SizeOf(object).Replicas.Count(), object.Find("status", "replicas").Count())
	}
	return removed
}

// hasMachinesWithoutVerdict reports whether an object has machines that no verdict covers.
func hasMachinesWithoutVerdict(plan *pipeline.Scope, o *apply.Outcome) bool {
	if o.GroupKind != manifest.HostedCluster {
		return kinds.RoleOf(o.GroupKind) == kinds.Machine
	}
	for user := range plan.Dependencies().Users(o.Reference) {
		if user.GroupKind == manifest.NodePool && plan.Outcome(user) != nil {
			return false
		}
	}
	return true
}

func newVerdict(o *apply.Outcome) verdict.Pool {
	object := syncplan.LastManifest(o)
	cluster := cmp.Or(object.Find("spec", "clusterName").Text(), o.Name)
	r := &rollout.Rollout{Group: o.Group, Kind: o.Kind, Namespace: o.Namespace, Name: o.Name, Cluster: cluster}
	if kinds.RoleOf(o.GroupKind) == kinds.Machine {
		r.Machines, r.Most = size.OfMachineOrSet(object, o)
	}
	return verdict.Of(r)
}

// nameHostedClusters fills in the cluster of removed NodePools, which neither snapshot has.
func nameHostedClusters(plan *pipeline.Scope, pools []verdict.Pool) {
	for _, p := range pools {
		if !p.IsNodePool() || p.Cluster != "" {
			continue
		}
		if own := plan.Outcome(verdict.DefinitionOf(p.Rollout)); own != nil {
			p.Cluster = syncplan.LastManifest(own).Find("spec", "clusterName").Text()
		}
	}
}

// keptPoolNotes names the pools that stay in the cluster without a manifest, unless they are deleted
// with their owner.
func keptPoolNotes(mgmt management.Cluster, pools []verdict.Pool) []string {
	deleted := map[model.Reference]bool{}
	for _, p := range pools {
		if p.How == rollout.Deleted {
			deleted[verdict.DefinitionOf(p.Rollout)] = true
		}
	}

	var notes []string
	for _, o := range mgmt.SyncPlan.Outcomes() {
		if o.Action != apply.Keep || deleted[o.Reference] {
			continue
		}
		if kinds.HasVerdict(o.GroupKind) && isReported(mgmt, o) {
			notes = append(notes, o.Kind+" "+o.Namespace+"/"+o.Name+" is kept: "+o.Why.String()+". It would still be deleted by "+o.DeletedLaterBy()+".")
		}
	}
	return notes
}

// withoutClustersLackingTopology drops the verdict of a Cluster without a topology if its pools are listed, since
// it has no other machines.
func withoutClustersLackingTopology(plan *pipeline.Scope, pools []verdict.Pool) []verdict.Pool {
	hasPools := map[model.Reference]bool{}
	for _, p := range pools {
		if p.Kind != manifest.Cluster.Kind {
			hasPools[verdict.ClusterOf(p.Rollout)] = true
		}
	}

	return slices.DeleteFunc(pools, func(p verdict.Pool) bool {
		if p.Kind != manifest.Cluster.Kind || !hasPools[verdict.ClusterOf(p.Rollout)] {
			return false
		}
		o := plan.Outcome(verdict.ClusterOf(p.Rollout))
		if o == nil || len(o.Old) == 0 {
			return false
		}
		return model.ClassOf(o.Old[0]).Name == ""
	})
}
