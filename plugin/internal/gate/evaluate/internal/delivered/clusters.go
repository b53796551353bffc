package delivered

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/syncplan"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// Deleting a cluster destroys its control plane and etcd, even if every pool is scaled to zero. So a deleted
// Cluster or HostedCluster has a verdict of its own, unless that of its control plane says as much.

// verdictsForDeletedClusters returns a blank verdict for each cluster that may be deleted and has none yet.
func verdictsForDeletedClusters(in Input, pools []verdict.Pool) []verdict.Pool {
	scope := in.Mgmt.Scope
	hasVerdict := map[model.Reference]bool{}
	for _, p := range pools {
		hasVerdict[verdict.DefinitionOf(p.Rollout)] = true // For the pools of a topology, that is the Cluster.
	}

	deletions := newDeletions(in, pools)
	var out []verdict.Pool
	for _, o := range scope.Outcomes() {
		isCluster := o.GroupKind == model.ClusterKind || o.GroupKind == manifest.HostedCluster
		if !isCluster || hasVerdict[o.Reference] || !isReported(in.Mgmt, o) {
			continue
		}
		const refusedByVerdict = false
		if d := deletions.deletionOf(o, refusedByVerdict); d.isCertain() || d.isOnlyPossible() {
			out = append(out, newVerdict(o))
		}
	}
	return out
}

// withClustersCountedOnce keeps the verdict of a deleted cluster from repeating those of its parts:
//
//	It has a topology.                   The verdict stands for all its pools, and counts their machines.
//	Its control plane is deleted.        The verdict is dropped, and that of the control plane says WithCluster.
//	Only its workers are in the input.   The verdict has no machines.
//	None of its pools is in the input.   The number of machines stays unknown.
func withClustersCountedOnce(scope *pipeline.Scope, pools []verdict.Pool, mayBeDeleted map[verdict.Key]bool) []verdict.Pool {
	hasPools, lostControlPlanes := map[model.Reference]bool{}, map[model.Reference]verdict.Pool{}
	for _, p := range pools {
		if p.IsCluster() {
			continue
		}
		cluster := verdict.ClusterOf(p.Rollout)
		hasPools[cluster] = true
		if p.IsControlPlane() && (p.How == rollout.Deleted || mayBeDeleted[verdict.KeyOf(p.Rollout)]) {
			lostControlPlanes[cluster] = p
		}
	}

	out := pools[:0]
	for _, p := range pools {
		cluster := verdict.ClusterOf(p.Rollout)
		controlPlane, losesControlPlane := lostControlPlanes[cluster]
		switch {
		case !p.IsCluster() || hasTopology(scope, cluster):
		case losesControlPlane:
			// A Cluster that only may be deleted must not be named among the certain deletions.
			controlPlane.WithCluster = controlPlane.How == rollout.Deleted && (p.Rolls == rollout.Yes || controlPlane.Rolls == rollout.Unknown)
			continue
		case hasPools[cluster] || hasNodePools(scope, cluster):
			p.Machines = new(0)
		}
		out = append(out, p)
	}
	return out
}

func hasTopology(scope *pipeline.Scope, cluster model.Reference) bool {
	o := scope.Outcome(cluster)
	return o != nil && model.ClassOf(syncplan.LastManifest(o)).Name != ""
}

// hasNodePools also finds the NodePools that have no verdict because the user did not select them.
func hasNodePools(scope *pipeline.Scope, cluster model.Reference) bool {
	for dependent := range scope.Dependencies().Users(cluster) {
		if dependent.GroupKind == model.NodePoolKind && scope.Outcome(dependent) != nil {
			return true
		}
	}
	return false
}

// prunesWithInfrastructure reports whether a Cluster leaves git together with its infrastructure cluster. It is false
// for the objects of a chart, which the user cannot remove one by one.
func prunesWithInfrastructure(scope *pipeline.Scope, cluster model.Reference) bool {
	isPrunedManifest := func(ref model.Reference) bool {
		o := scope.Outcome(ref)
		if o == nil || o.Action != apply.Delete || len(o.RenderedInHead) > 0 {
			return false
		}
		return !slices.ContainsFunc(o.RenderedInBase, func(m target.DeliveredObject) bool {
			return m.Origin.Template != "" || m.Unit.Kind == manifest.HelmRelease.Kind
		})
	}
	return isPrunedManifest(cluster) && slices.ContainsFunc(kinds.Parts(syncplan.LastManifest(scope.Outcome(cluster))), func(p kinds.Part) bool {
		return p.Role == kinds.InfrastructureCluster && isPrunedManifest(p.Reference)
	})
}
