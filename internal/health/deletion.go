package health

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/cause"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/text"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// AdviceAgainstDeleting returns why one of the pool's Machines must stay, or "" if advice may say to delete them all.
// It is for a caller that writes such advice itself, as in the remedy of a fault. in needs no faults.
func AdviceAgainstDeleting(in Input, machines ...*model.Object) string {
	t := tree.Build(in.forTree(nil))
	for _, machine := range machines {
		m := t.ObjectFor(machine)
		if decision := cause.DecideDeletion(t, m); !decision.AllowsDeletion() {
			return text.WhyNotToDelete(t, m, decision)
		}
	}
	return ""
}

// AdviceIfOutdatedMustStay returns the advice for a pool with the strategy OnDelete, or "" if the user may delete
// any of its outdated Machines.
func AdviceIfOutdatedMustStay(r *Report) string {
	return text.AdviceIfOutdatedMustStay(tree.Build(r.forTree(nil)))
}
