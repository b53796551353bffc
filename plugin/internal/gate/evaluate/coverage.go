package evaluate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/scope"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// objectKey identifies an object among those of all management clusters.
type objectKey struct {
	model.Reference
	target target.Key
}

func objectKeyOf(sides scope.Sides, ref model.Reference) objectKey {
	if o := sides.Delivery.Outcome(ref); o != nil {
		return objectKey{ref, o.Target}
	}
	return objectKey{Reference: ref}
}

// findCoverage says which objects the verdicts are about, and which they read. A fleet has many,
// so it keeps only those with the name of a changed object.
func findCoverage(judgements []judgement, changed []*objectChange) map[objectKey]coverage {
	names := map[string]bool{}
	for _, c := range changed {
		names[c.object().Name] = true
	}

	out := map[objectKey]coverage{}
	for _, j := range judgements {
		visitCovered(j.sides, j.Verdicts, func(ref model.Reference, how coverage) {
			if names[ref.Name] {
				key := objectKeyOf(j.sides, ref)
				out[key] = max(out[key], how)
			}
		})
	}
	return out
}

func visitCovered(sides scope.Sides, v Verdicts, visit func(model.Reference, coverage)) {
	pools := v.pools(sides.Desired, sides.Base)
	for i := range pools {
		r := &pools[i]
		visit(verdict.DefinitionOf(r), ownVerdict)
		if sides.IsNew(verdict.DefinitionOf(r)) {
			continue // it says nothing about the machines that exist
		}
		for _, input := range append([]model.Reference{verdict.ClusterOf(r)}, r.Inputs...) {
			if r.How == rollout.Deleted && takesMachines(sides, input) {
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

// takesMachines reports whether an object is deleted, and verdicts count that as a deletion
// of its users' machines.
func takesMachines(sides scope.Sides, ref model.Reference) bool {
	o := sides.Delivery.Outcome(ref)
	if o == nil || o.Action < apply.MayDelete {
		return false
	}
	return slices.Contains([]kinds.Role{kinds.Cluster, kinds.InfrastructureCluster, kinds.InfrastructurePool}, kinds.RoleOfPart(ref.GroupKind))
}
