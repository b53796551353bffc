package report

import (
	"slices"
	"strconv"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology/nodepools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/gate/verdict"
)

// explained are the reasons for what happens to a NodePool, and for allowing it.
func explained(n nodepools.Change) []string {
	if n.Allowed == "" {
		return n.Reasons
	}
	return append(slices.Clone(n.Reasons), "allowed: "+n.Allowed)
}

// fate says whether a NodePool rolls, and how.
func fate(n nodepools.Change, proviso string) string {
	switch {
	case answerOf(*verdict.OfNodePool(n).Rollout) == deleted:
		return "is deleted with " + machines([]rollout.Rollout{*verdict.OfNodePool(n).Rollout})
	case n.How == gate.NewNodesOnly:
		return "does not roll" + proviso + ": only new nodes get the new template"
	case n.Change == nodepools.Removed && n.Rolls != nodepool.No:
		return "its machines may be deleted"
	case n.Rolls == nodepool.Yes:
		size := unknownSize
		if n.Machines != nil {
			size = count(*n.Machines, "machine")
		}
		return "rolls " + size + " (" + n.How + ")"
	case n.Rolls == nodepool.No:
		return "does not roll" + proviso
	}
	return "may roll (" + n.How + ")"
}

// order numbers the steps of the change, the first that rolls first.
func (s outlook) order() []string {
	if s.change == nil {
		return nil
	}
	var out []string
	at := s.change.Present()
	for i, step := range s.change.Steps() {
		out = append(out, strconv.Itoa(i+1)+". "+stepText(step, &at))
	}
	return out
}
