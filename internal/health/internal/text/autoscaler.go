package text

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/cause"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// deliveryTools are the field managers that apply a manifest again whenever it drifts or syncs.
var deliveryTools = []string{"argocd-controller", "argocd-application-controller", "kustomize-controller", "helm-controller"}

// replicasConflict returns advice if a topology or a GitOps tool overwrites the autoscaler's replicas, or "".
func replicasConflict(t *tree.Tree) string {
	if t.IsNodePool() {
		return "" // its API refuses replicas beside autoScaling
	}

	entry := topologyEntry(t)
	if !poolspec.SizeOf(t.Pool.Object).HasLimits() && !poolspec.SizeIn(entry).HasLimits() {
		return ""
	}
	if entry.Find("replicas").Exists() {
		return "the Cluster's topology sets replicas, and so undoes what the autoscaler decides: remove replicas from its entry " + entry.Find("name").Text() + ", once the pool's size is within the autoscaler's limits"
	}

	for _, managed := range t.Pool.Find("metadata", "managedFields").Items() {
		manager := managed.Find("manager").Text()
		if slices.Contains(deliveryTools, manager) && managed.Find("fieldsV1", "f:spec", "f:replicas").Present() {
			return manager + " has set spec.replicas; if your manifest has that field, remove the field once the pool's size is within the autoscaler's limits, because otherwise each sync undoes what the autoscaler decides"
		}
	}
	return ""
}

// isScaling reports whether the pool is changing without a rollout. A conflict over replicas may then be
// the reason, and is shown as advice instead of as a note.
func isScaling(analysis cause.Analysis, h cause.Health) bool {
	return h == cause.Progressing && !analysis.Tree.IsRollingOut()
}

func topologyEntry(t *tree.Tree) model.Value {
	list := model.WorkerListOf(t.Pool.Kind)
	entryName, inTopology := t.Pool.Label(list.NameLabel)
	if !inTopology || t.Cluster == nil {
		return model.Value{}
	}

	return t.Cluster.Find("spec", "topology", "workers", list.Field).ItemWith("name", entryName)
}
