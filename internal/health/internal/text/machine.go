package text

import (
	"cmp"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
)

// MachineSentence describes a Machine's phase, age and Node. upToDate is nil if that is unknown.
func MachineSentence(m *tree.Object, upToDate *bool, chains chain.Reader) string {
	sentence := "it is in phase " + cmp.Or(m.Phase(), "Unknown")
	if !m.CreatedAt.IsZero() {
		sentence += ", " + chains.Age(m.CreatedAt) + " old"
	}

	switch {
	case upToDate != nil && *upToDate:
		sentence += " and up to date"
	case upToDate != nil:
		sentence += " and outdated"
	}

	if !m.HasNode() {
		return chain.Sanitize(sentence + ", and has no Node")
	}
	return chain.Sanitize(sentence + "; its Node is " + m.Find("status", "nodeRef", "name").Text())
}
