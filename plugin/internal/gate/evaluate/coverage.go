package evaluate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/syncplan"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// objectKey identifies an object among those of all management clusters.
type objectKey struct {
	model.Reference
	target target.Key
}

func objectKeyOf(mgmt management.Cluster, ref model.Reference) objectKey {
	if o := mgmt.SyncPlan.Outcome(ref); o != nil {
		return objectKey{ref, o.Target}
	}
	return objectKey{Reference: ref}
}

// findCoverage finds the objects whose change the verdicts account for. A MachineDeployment has its
// ownVerdict, and its templates and Cluster are each a verdictInput. A changed object that is neither
// needs another reason to pass the gate.
//
// A fleet has many such objects, so only those with the name of a changed object are kept.
func findCoverage(mgmtResults []mgmtResult, changed []*objectChange) map[objectKey]verdictCoverage {
	names := map[string]bool{}
	for _, c := range changed {
		names[c.object().Name] = true
	}

	out := map[objectKey]verdictCoverage{}
	for _, evaluated := range mgmtResults {
		visitCovered(evaluated.mgmt, evaluated.Verdicts, func(ref model.Reference, how verdictCoverage) {
			if names[ref.Name] {
				key := objectKeyOf(evaluated.mgmt, ref)
				out[key] = max(out[key], how) // ownVerdict outranks verdictInput
			}
		})
	}
	return out
}

func visitCovered(mgmt management.Cluster, v Verdicts, visit func(model.Reference, verdictCoverage)) {
	pools := v.allPools(mgmt.Desired, mgmt.Base)
	for i := range pools {
		r := &pools[i]
		visit(verdict.DefinitionOf(r), ownVerdict)
		if mgmt.IsNew(verdict.DefinitionOf(r)) {
			continue // the verdict of a new pool says nothing about existing machines
		}
		for _, input := range append([]model.Reference{verdict.ClusterOf(r)}, r.Inputs...) {
			if r.How == rollout.Deleted && deletionDeletesMachines(mgmt, input) {
				visit(input, ownVerdict)
			} else {
				visit(input, verdictInput)
			}
		}
	}
	for _, c := range v.Clusters {
		visit(c.New.Reference(), ownVerdict)
	}
	for _, f := range v.Findings {
		if f.Rule == "rollout/owned-by-topology" {
			visit(f.Object.Reference(), ownVerdict) // the topology reverts the edit
		}
	}
}

// deletionDeletesMachines reports whether an object is deleted, and is of a kind whose deletion the
// verdicts count as deleting the machines of its pools.
func deletionDeletesMachines(mgmt management.Cluster, ref model.Reference) bool {
	o := mgmt.SyncPlan.Outcome(ref)
	if !syncplan.MayDelete(o) {
		return false
	}
	return slices.Contains([]kinds.Role{kinds.Cluster, kinds.InfrastructureCluster, kinds.InfrastructurePool}, kinds.RoleOfPart(ref.GroupKind))
}
