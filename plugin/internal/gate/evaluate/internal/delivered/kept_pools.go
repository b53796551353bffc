package delivered

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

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
	for _, outcome := range mgmt.Scope.Outcomes() {
		if outcome.Action != apply.Keep || deleted[outcome.Reference] {
			continue
		}
		if kinds.HasVerdict(outcome.GroupKind) && isReported(mgmt, outcome) {
			notes = append(notes, outcome.Kind+" "+outcome.Namespace+"/"+outcome.Name+" is kept: "+outcome.Why.String()+". It would still be deleted by "+outcome.DeletedLaterBy()+".")
		}
	}
	return notes
}
