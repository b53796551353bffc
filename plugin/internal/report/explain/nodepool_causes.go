package explain

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
)

// NodePoolCauses describes the edits that caused a rollout, with their authors from managedFields. If no
// author is known, it adds a hint on why.
func NodePoolCauses(p *nodepool.Pool) []string {
	causes := pools.WhyOfNodePool(p)
	texts := CauseTexts(causes)
	hasAuthor := slices.ContainsFunc(causes, func(c pools.Cause) bool { return c.By != nil })
	if len(causes) == 0 || hasAuthor {
		return texts
	}

	switch {
	case slices.ContainsFunc(causes, isCausedByOperator): // The cause already names the operator.
		return texts
	case p.Object.Get("metadata", "managedFields").Exists():
		return append(texts, "no edit in the input matches the time of this change: check the ConfigMaps that the NodePool refers to, and whether the HyperShift operator was upgraded")
	}
	return append(texts, "to see the edit and its author, export the objects with --show-managed-fields")
}

func isCausedByOperator(c pools.Cause) bool { return c.Path == wording.OperatorUpgrade }
