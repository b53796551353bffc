package hazards

import "github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"

// rollsOnEveryPayloadChange reports whether the operator is known to roll nodes even for content that it
// adds by itself. Later generations postpone such changes.
func rollsOnEveryPayloadChange(p *nodepool.Pool) bool {
	return p.Operator.Value == nodepool.GenerationA
}
