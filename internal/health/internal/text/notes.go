package text

import (
	"fmt"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/cause"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
)

// Notes name the status fields that cannot be read, failures that the health does not reflect, and times
// that the input lacks.
func Notes(analysis cause.Analysis, diagnosis cause.Diagnosis) []string {
	health := diagnosis.Health
	notes := analysis.Tree.UnreadableFields()
	if failure := instanceFailureNote(analysis.Tree); failure != "" {
		notes = append(notes, failure)
	}
	if missing := missingChildNote(analysis.Tree, diagnosis); missing != "" {
		notes = append(notes, missing)
	}
	if missing := missingControllerNote(analysis.Tree, diagnosis); missing != "" {
		notes = append(notes, missing)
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

// missingChildNote names an object behind the instance of a failing Machine that the input lacks, or returns "".
func missingChildNote(t *tree.Tree, diagnosis cause.Diagnosis) string {
	blamed := diagnosis.Blamed
	if blamed == nil || blamed.Step != steps.CreateInstance && blamed.Step != steps.DeleteInstance {
		return ""
	}

	for _, o := range blamed.Object.Infrastructure.Subtree() {
		if len(o.MissingChildren) > 0 {
			ref := o.MissingChildren[0]
			return "the input lacks " + ref.Kind + " " + ref.Name + ", whose status may say more: " +
				shell.Command("kubectl get %s.%s %s -n %s -o yaml", strings.ToLower(ref.Kind), ref.Group, ref.Name, ref.Namespace) + model.ContextFlag(t.Pool.Object)
		}
	}
	return ""
}

// missingControllerNote names the Deployment that should finish the deletion of a hosted cluster's machines, if
// the input lacks it. That Deployment can be deleted before its work is done.
func missingControllerNote(t *tree.Tree, diagnosis cause.Diagnosis) string {
	blamed := diagnosis.Blamed
	if blamed == nil || blamed.Step != steps.DeleteInstance || diagnosis.ExternalCause != nil || len(diagnosis.Controllers) == 0 {
		return ""
	}

	controller := t.ControllerOf(responsibleReference(t, *blamed))
	hostedClusterIsDeleting := t.IsNodePool() && t.ParentCluster != nil && t.ParentCluster.Deleting
	if !hostedClusterIsDeleting || controller.Name == "" || t.Controller(controller) != nil {
		return ""
	}
	return "the input lacks Deployment " + controller.Name + ", which must delete the instance, but may have been deleted with the cluster: " +
		shell.Command("kubectl get deployment %s -n %s -o yaml", controller.Name, controller.Namespace) + model.ContextFlag(t.Pool.Object)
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
