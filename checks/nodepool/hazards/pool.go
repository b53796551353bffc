package hazards

import "github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"

// isDeletingOrUnsupported reports whether the pool has no rollout state to check, because it is being
// deleted, or its operator is of a kind that this tool does not know.
func isDeletingOrUnsupported(p *nodepool.Pool) bool { return p.Ended() }

// rollsOnEveryPayloadChange reports whether the operator is known to roll nodes even for content that it
// adds by itself. Later generations postpone such changes.
func rollsOnEveryPayloadChange(p *nodepool.Pool) bool {
	return p.Operator.Value == nodepool.GenerationA
}
