package evaluate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// findCoverage finds the objects whose change is already judged by a verdict on whether a pool rolls:
//
//	MachineDeployment web   ownVerdict:   the verdict is about this object
//	its machine template    verdictInput: the verdict was computed from it
//	its Cluster             verdictInput, or ownVerdict if it has a topology or is deleted with the pool
//
// A changed object that is not in the result needs another reason to pass the gate. To save memory in a
// fleet, the result has only the objects with the name of a changed one.
func findCoverage(mgmtResults []mgmtResult, changed []*objectChange) map[objectKey]verdictCoverage {
	changedNames := map[string]bool{}
	for _, c := range changed {
		changedNames[c.object().Name] = true
	}

	out := map[objectKey]verdictCoverage{}
	for _, evaluated := range mgmtResults {
		visitCovered(evaluated.mgmt, evaluated.Verdicts, func(ref model.Reference, coverage verdictCoverage) {
			if changedNames[ref.Name] {
				key := objectKeyOf(evaluated.mgmt, ref)
				out[key] = max(out[key], coverage) // ownVerdict outranks verdictInput
			}
		})
	}
	return out
}

// visitCovered calls visit for each object that the verdicts of one management cluster cover. A shared
// object, such as a Cluster, is visited once for each pool.
func visitCovered(mgmt management.Cluster, verdicts Verdicts, visit func(model.Reference, verdictCoverage)) {
	pools := verdicts.allPools(mgmt.Desired, mgmt.Base)
	for i := range pools {
		pool := &pools[i]
		poolObject := verdict.DefinitionOf(pool) // the Cluster, for a pool in spec.topology
		visit(poolObject, ownVerdict)
		if mgmt.IsNew(poolObject) {
			continue // the verdict of a new pool says nothing about existing machines
		}
		for _, dependency := range append([]model.Reference{verdict.ClusterOf(pool)}, pool.Inputs...) {
			if pool.How == rollout.Deleted && deletionDeletesMachines(mgmt, dependency) {
				visit(dependency, ownVerdict)
			} else {
				visit(dependency, verdictInput)
			}
		}
	}
	for _, c := range verdicts.Clusters { // those with a topology
		visit(c.New.Reference(), ownVerdict)
	}
	for _, f := range verdicts.Findings {
		if f.Rule == "rollout/owned-by-topology" {
			visit(f.Object.Reference(), ownVerdict) // the topology reverts the edit
		}
	}
}

// objectKey identifies an object among those of all management clusters.
type objectKey struct {
	model.Reference
	managementCluster target.Key
}

func objectKeyOf(mgmt management.Cluster, ref model.Reference) objectKey {
	if o := mgmt.Scope.Outcome(ref); o != nil {
		return objectKey{ref, o.Target}
	}
	return objectKey{Reference: ref}
}

// deletionDeletesMachines reports whether an object is deleted, and is of a kind whose deletion the
// verdicts count as deleting the machines of its pools.
func deletionDeletesMachines(mgmt management.Cluster, ref model.Reference) bool {
	o := mgmt.Scope.Outcome(ref)
	if !o.MayBeDeleted() {
		return false
	}
	return slices.Contains([]kinds.Role{kinds.Cluster, kinds.InfrastructureCluster, kinds.InfrastructurePool}, kinds.RoleOfPart(ref.GroupKind))
}
