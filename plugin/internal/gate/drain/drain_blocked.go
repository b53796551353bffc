package drain

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

// BlockedRule is the id of the rule about a drain that cannot end.
const BlockedRule = "rollout/drain-blocked"

// blockedRule reports an obstacle that is certain to block the drain.
var blockedRule = model.Meta{
	ID: BlockedRule, Severity: model.Error, Assumes: model.AssumesState,
	Title: "The old machines cannot drain until a person acts",
	Why: "A machine is deleted only after its pods are evicted, so a blocked drain stops a rollout, deletion or scale-down halfway. A drain is blocked if a PodDisruptionBudget can never allow an eviction, if two PodDisruptionBudgets select one pod, " +
		"if evicted pods fit on no Node after the change, or if the drain waits for a pod that never completes. The rule runs only with --workload.",
	Fix:    "Before you merge, change the PodDisruptionBudget or workload that blocks the drain. Approving the rollout does not silence this finding; to accept the blocked drain, run the approve command that the finding shows, or suppress the finding.",
	Source: ruleSource,
	Fails:  example("minAvailable: 1", "True", "currentHealthy: 1, desiredHealthy: 1, disruptionsAllowed: 0"),
	Passes: drainableExample,
}
