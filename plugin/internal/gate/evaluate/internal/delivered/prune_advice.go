package delivered

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// pruneAdviceByCluster names, for each cluster, all objects that must be protected from pruning before they
// move. A verdict has only one cause, so a user who protected just the pool would be blocked again for its
// Cluster, and then for the infrastructure.
func pruneAdviceByCluster(scope *pipeline.Scope, pools []verdict.Pool) map[model.Reference]string {
	mayBePruned := func(ref model.Reference) bool {
		o := scope.Outcome(ref)
		return o != nil && o.Action == apply.MayDelete && !o.DeletedWithContainer()
	}
	dependencies := map[model.Reference][]model.Reference{}
	for _, o := range scope.Outcomes() {
		if o.Action == apply.MayDelete {
			for user := range scope.Dependencies().Users(o.Reference) {
				dependencies[user] = append(dependencies[user], o.Reference)
			}
		}
	}

	advice := map[model.Reference]string{}
	for _, group := range lists.GroupBy(pools, func(p verdict.Pool) model.Reference { return verdict.ClusterOf(p.Rollout) }) {
		cluster := verdict.ClusterOf(group[0].Rollout)
		shared := append([]model.Reference{cluster}, dependencies[cluster]...)
		if manifest.CanDeleteNamespace(cluster.Namespace) {
			shared = append(shared, model.Reference{GroupKind: manifest.Namespace, Name: cluster.Namespace})
		}
		var definitions, inputs []model.Reference
		for _, p := range group {
			definition := verdict.DefinitionOf(p.Rollout)
			definitions = append(definitions, definition)
			inputs = append(append(inputs, p.Inputs...), dependencies[definition]...)
		}

		exposed := lists.Filter(lists.Distinct(slices.Concat(shared, definitions, inputs)), mayBePruned)
		advice[cluster] = apply.KeepAdvice(lists.Map(exposed, scope.Outcome)...)
	}
	return advice
}
