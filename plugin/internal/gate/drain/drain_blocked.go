package drain

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

// BlockedRule is the id of the rule about a drain that cannot end.
const BlockedRule = "rollout/drain-blocked"

// blockedRule reports an obstacle that is certain to block the drain.
var blockedRule = model.Meta{
	ID: BlockedRule, Severity: model.Error,
	Title: "The old machines cannot drain until a person acts",
	Why: "A machine goes only after its pods are evicted. A PodDisruptionBudget that can never allow that, two budgets on one pod, " +
		"pods that fit no Node after the change, or a wait for a pod that never completes stops a rollout, deletion or scale-down halfway. The rule needs --workload.",
	Fix:    "Change the budget or workload that the finding names before you merge. An approval does not cover this; a suppression does.",
	Source: ruleSource,
	Fails:  example("minAvailable: 1", "True", "currentHealthy: 1, desiredHealthy: 1, disruptionsAllowed: 0"),
	Passes: drainableExample,
}
