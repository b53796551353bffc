package text

import (
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/cause"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/tree"
)

// Notes name the status fields that cannot be read, failures that the health does not reflect, and times
// that the input lacks.
func Notes(analysis cause.Analysis, health cause.Health) []string {
	notes := analysis.Tree.UnreadableFields()
	if failure := instanceFailureNote(analysis.Tree); failure != "" {
		notes = append(notes, failure)
	}
	if conflict := replicasConflict(analysis.Tree); conflict != "" && !isScaling(analysis, health) {
		notes = append(notes, conflict)
	}

	undated := slices.ContainsFunc(analysis.Steps.StillWaiting, func(unmet steps.Unmet) bool { return unmet.State == steps.StartUnknown })
	if undated && health == cause.Progressing {
		notes = append(notes, "the input does not show when this work began, so explain cannot tell whether the work has stalled: add --show-managed-fields to kubectl get")
	}
	return notes
}

// instanceFailureNote quotes an infrastructure machine that fails although its Machine looks provisioned,
// or returns "". The health follows the Machine's copy of that status, which is stale while Cluster API
// does not reconcile the Machine.
func instanceFailureNote(t *tree.Tree) string {
	var failures []chain.Link
	for _, m := range t.Machines {
		if failure, fails := chain.InstanceFailure(t.InstanceOfProvisioned(m)); fails {
			failures = append(failures, failure)
		}
	}
	if len(failures) == 0 {
		return ""
	}

	first := failures[0]
	if len(failures) == 1 {
		return kindAndName(first.Object) + " reports a failure that its Machine does not show: " + first.Text()
	}
	return fmt.Sprintf("%s and %d more report a failure that their Machines do not show: %s", kindAndName(first.Object), len(failures)-1, first.Text())
}
