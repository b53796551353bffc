package text

import (
	"cmp"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/tree"
)

// Machine says in a sentence where one machine stands.
func Machine(m *tree.Object, chains chain.Reader) string {
	sentence := "it is in phase " + cmp.Or(m.Phase(), "Unknown")
	if !m.Created.IsZero() {
		sentence += ", " + chains.Age(m.Created) + " old"
	}

	switch {
	case m.Current:
		sentence += " and up to date"
	case m.Condition("UpToDate").False():
		sentence += " and outdated"
	}

	if !m.HasNode() {
		return chain.Printable(sentence + ", and has no Node")
	}
	return chain.Printable(sentence + "; its Node is " + m.Find("status", "nodeRef", "name").Text())
}
