package check

import (
	"slices"
	"strconv"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology/nodepools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/gate/verdict"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
)

// explained are the reasons for what happens to a NodePool, and for allowing it.
func explained(n nodepools.Change) []string {
	if n.Allowed == "" {
		return n.Reasons
	}
	return append(slices.Clone(n.Reasons), "allowed: "+n.Allowed)
}

// NodePoolFate says whether a NodePool rolls, and how.
func NodePoolFate(n nodepools.Change, proviso string) string {
	switch {
	case AnswerOf(*verdict.OfNodePool(n).Rollout) == Deleted:
		return "is deleted with " + Machines([]rollout.Rollout{*verdict.OfNodePool(n).Rollout})
	case n.How == gate.NewNodesOnly:
		return "does not roll" + proviso + ": only new nodes get the new template"
	case n.Change == nodepools.Removed && n.Rolls != nodepool.No:
		return "its machines may be deleted"
	case n.Rolls == nodepool.Yes:
		size := unknownSize
		if n.Machines != nil {
			size = display.Count(*n.Machines, "machine")
		}
		return "rolls " + size + " (" + n.How + ")"
	case n.Rolls == nodepool.No:
		return "does not roll" + proviso
	}
	return "may roll (" + n.How + ")"
}

// Order numbers the steps of the change, the first that rolls first.
func (s Outlook) Order() []string {
	if s.Change == nil {
		return nil
	}
	var out []string
	at := s.Change.Present()
	for i, step := range s.Change.Steps() {
		out = append(out, strconv.Itoa(i+1)+". "+StepText(step, &at))
	}
	return out
}
