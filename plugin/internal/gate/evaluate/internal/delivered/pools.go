package delivered

import (
	"cmp"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/predict"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/size"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/syncplan"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// Comparing two versions of a pool shows whether it rolls. But a sync also deletes machines when it prunes a
// NodePool, a MachineSet or a single Machine, and those have no verdict from the comparison.
// This file creates blank verdicts for them, which the caller then marks as deleted.

// verdictsForDeletedObjects gives a verdict to each deleted object with machines for which the rules have none.
func verdictsForDeletedObjects(mgmt management.Cluster) []verdict.Pool {
	var out []verdict.Pool
	for _, outcome := range mgmt.Scope.Outcomes() {
		switch {
		case !outcome.MayBeDeleted(), !isReported(mgmt, outcome):
			continue
		case outcome.GroupKind == model.NodePoolKind && len(outcome.Desired) == 0: // One that is recreated has a verdict.
			out = append(out, verdict.OfNodePool(removedNodePool(outcome), mgmt.Desired, mgmt.Base))
		case kinds.RoleOf(outcome.GroupKind) == kinds.Machine:
			out = append(out, newVerdict(outcome))
		}
	}
	return out
}

func isReported(mgmt management.Cluster, outcome *apply.Outcome) bool {
	object := syncplan.LastManifest(outcome)
	return object != nil && mgmt.ShouldReport(object)
}

func removedNodePool(outcome *apply.Outcome) predict.Change {
	removed := predict.Change{Namespace: outcome.Namespace, Name: outcome.Name, Change: predict.Removed}
	object := syncplan.LastManifest(outcome)
	removed.FormerCluster = object.Find("spec", "clusterName").Text()
	// If Flux or Argo CD lets the replicas drift, a manifest does not show the size, which then stays unknown.
	if management.CameFromAPIServer(object) || !outcome.IgnoresSize() {
		removed.Machines = cmp.Or(poolspec.SizeOf(object).Replicas.Count(), object.Find("status", "replicas").Count())
	}
	return removed
}

func newVerdict(outcome *apply.Outcome) verdict.Pool {
	object := syncplan.LastManifest(outcome)
	cluster := cmp.Or(object.Find("spec", "clusterName").Text(), outcome.Name)
	r := &rollout.Rollout{Group: outcome.Group, Kind: outcome.Kind, Namespace: outcome.Namespace, Name: outcome.Name, Cluster: cluster}
	if kinds.RoleOf(outcome.GroupKind) == kinds.Machine {
		r.Machines, r.Most = size.OfMachineOrSet(object, outcome) // the exact number, or else an upper bound
	}
	return verdict.Of(r)
}
