package drain

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

// AtRiskRule is the id of the rule about a drain that may hang.
const AtRiskRule = "rollout/drain-at-risk"

// atRiskRule reports every obstacle that is not certain to block the drain.
var atRiskRule = model.Meta{
	ID: AtRiskRule, Severity: model.Warning,
	Title: "The drain of the old machines may hang",
	Why: "The drain may hang, but the obstacle can go away without an edit. For example, a PodDisruptionBudget allows no eviction at the moment because some of its pods are not ready. " +
		"The rule also reports a drain that has to wait for an operator such as CloudNativePG, a drain that hangs only if a particular machine is deleted, and a drain that ends only when its timeout expires. " +
		"An obstacle is also only a warning if its pods belong to Jobs or workflows, which eventually finish, or if it is unknown whether the pool rolls. The rule runs only with --workload.",
	Fix:    "Before you merge, inspect the pod, PodDisruptionBudget or Node that may block the drain. To make such changes fail the check, use --fail-on warning.",
	Source: ruleSource,
	Fails:  example("maxUnavailable: 1", "False", "currentHealthy: 0, desiredHealthy: 0, disruptionsAllowed: 0"),
	Passes: drainableExample,
}
