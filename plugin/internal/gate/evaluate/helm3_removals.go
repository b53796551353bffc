package evaluate

import (
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/ownership"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// Helm 3 removes what its previous release had, and an object from a cluster does not show what that was. This
// file names the fields for which that leaves a doubt.

// possibleDefaults returns the fields that a Helm 3 chart seems to remove from the cluster of an unknown provider.
// Without the CRD, they cannot be told from defaults.
func possibleDefaults(f *model.Finding, in mgmtInput) []string {
	ref := f.Object.Reference()
	_, isDescribed := provider.Lookup(ref.Group, ref.Kind)
	if isDescribed || kinds.RoleOf(ref.GroupKind) != kinds.InfrastructureCluster || !slices.Contains(in.withoutSchema, ref.Kind) {
		return nil
	}
	stored, written := in.mgmt.Base.Find(ref), in.mgmt.Written.Find(ref)
	if !ownership.IsFromCluster(stored) || written == nil || !ownership.HidesRemovals(stored) {
		return nil
	}
	return lists.Map(ownership.Of(stored, nil).Get("spec").Removed(stored.Find("spec"), written.Find("spec")), model.Value.Path)
}

// topologyReplicasNotes names the pools of a topology whose replicas the manifest lacks, and which the rules have
// assumed to stay although Helm 3 may remove them. The rules give that note themselves for other pools.
func topologyReplicasNotes(evaluated mgmtResult) []model.NotEvaluated {
	mgmt := evaluated.mgmt
	return lists.FilterMap(evaluated.Pools(), func(p verdict.Pool) (model.NotEvaluated, bool) {
		ref := verdict.DefinitionOf(p.Rollout)
		stored, written := mgmt.Base.Find(ref), mgmt.Written.Find(ref)
		if !ownership.IsFromCluster(stored) || written == nil || p.TopologyEntry(written).Get("replicas").Exists() {
			return model.NotEvaluated{}, false
		}
		replicas := p.TopologyEntry(mgmt.Desired.Find(ref)).Get("replicas")
		if size, _ := replicas.Int(); size <= 1 || !ownership.HidesRemovals(stored) {
			return model.NotEvaluated{}, false
		}
		return model.NotEvaluated{
			ID: "previous-manifest", Object: written.Ref(),
			Because: fmt.Sprintf("the base does not show whether the change removes %s of Cluster %s, which could delete machines", replicas.Path(), written.Name),
			How:     "set " + replicas.Path() + ", or check the change with --base-ref",
		}, true
	})
}
