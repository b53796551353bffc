package text

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
)

// adviceForFailedApply is for a Terraform module that the provider has not applied. A plan may wait for an
// approval beside an apply that has failed for another reason, so the reason chooses the advice.
func adviceForFailedApply(t *tree.Tree, unmet steps.Unmet) string {
	o := unmet.Object
	plan := o.Find("status", "pendingPlanRef", "name").Text()
	switch {
	case unmet.Condition.Reason == "DestructivePlanBlocked" && plan != "":
		return "undo the edit, or accept the plan by setting spec.approved in TerraformPlan " + plan +
			"; the plan deletes or replaces resources, and Cluster API drains no Node for that. To list them: " +
			shell.Command("kubectl get terraformplan %s -n %s -o yaml", plan, o.Namespace) + model.ContextFlag(t.Pool.Object)
	case unmet.Condition.ApplyState() == provider.ApplyBlocked:
		return "restore or correct the variables that the condition names; until then, the provider applies neither an edit nor a new join token"
	}
	return "fix what the condition reports; until an apply succeeds, an edit or a new join token may not reach the cloud. To see the last run: " +
		shell.Command("kubectl get %s %s -n %s -o yaml", strings.ToLower(o.Kind), o.Name, o.Namespace) + model.ContextFlag(t.Pool.Object)
}
