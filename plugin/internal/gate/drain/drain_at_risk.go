package drain

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

// AtRiskRule is the id of the rule about a drain that may hang.
const AtRiskRule = "rollout/drain-at-risk"

// atRiskRule reports every obstacle that is not certain to block the drain.
var atRiskRule = model.Meta{
	ID: AtRiskRule, Severity: model.Warning,
	Title: "The drain of the old machines may hang",
	Why: "The drain would hang now, as when unready pods use up a PodDisruptionBudget. Or it depends on an operator or on which " +
		"machine goes, or it ends only by its timeout. The rule needs --workload.",
	Fix:    "Look at the pod, budget or Node that the finding names. To stop such changes, use --fail-on warning.",
	Source: ruleSource,
	Fails:  example("maxUnavailable: 1", "False", "currentHealthy: 0, desiredHealthy: 0, disruptionsAllowed: 0"),
	Passes: drainableExample,
}
