package check

import (
	"slices"
	"strconv"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/predict"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology/plan"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
)

// explained are the reasons for what happens to a NodePool, and for allowing it.
func explained(n predict.Change) []string {
	if n.Allowed == "" {
		return n.Reasons
	}
	return append(slices.Clone(n.Reasons), "allowed: "+n.Allowed)
}

// NodePoolFate says whether a NodePool rolls, and how.
func NodePoolFate(n predict.Change, proviso string) string {
	switch {
	case AnswerOf(*verdict.OfNodePool(n).Rollout) == Deleted:
		return "is deleted with " + machines([]rollout.Rollout{*verdict.OfNodePool(n).Rollout})
	case n.How == gate.NewNodesOnly:
		return "does not roll" + proviso + ": only new nodes get the new template"
	case n.Change == predict.Removed && n.Rolls != nodepool.No:
		return "its machines may be deleted"
	case n.Rolls == nodepool.Yes:
		size := unknownSize
		if n.Machines != nil {
			size = display.Count(*n.Machines, "machine")
		}
		return "rolls " + size + " (" + n.How + ")"
	case n.Rolls == nodepool.No && n.Change == "create":
		return "is created"
	case n.Rolls == nodepool.No:
		return "does not roll" + proviso
	case n.How != rollout.Replace && n.How != rollout.InPlace:
		return "may roll"
	}
	return "may roll (" + n.How + ")"
}

// Steps are those of the Cluster's change, the first that rolls first.
func (s Outlook) Steps() []string {
	if s.Change == nil {
		return nil
	}
	at := s.Change.Present()
	return lists.Map(s.Change.Steps(), func(step plan.Step) string { return stepText(step, &at) })
}

// Order numbers the steps.
func (s Outlook) Order() []string {
	steps := s.Steps()
	for i := range steps {
		steps[i] = strconv.Itoa(i+1) + ". " + steps[i]
	}
	return steps
}

// Remarks name the pools that do not follow the Cluster's change, and where it stops.
func (s Outlook) Remarks() []string {
	if s.Change.Refused {
		return nil
	}
	out := lists.Map(s.Change.Stays, stayText)
	if s.Change.Stalled != "" {
		out = append(out, "then it stops: "+display.Clean(s.Change.Stalled))
	}
	return out
}

// NextEdits are what to do instead of a refused change of the Cluster.
func (s Outlook) NextEdits() []string { return s.Change.nextEdits() }

// OtherReasons are those of a NodePool that the section about its cause does not give.
func OtherReasons(n predict.Change) []string {
	switch {
	case AnswerOf(*verdict.OfNodePool(n).Rollout) == rollout.No:
		return explained(n)
	case n.Cause == "": // the section has them all
		return nil
	}
	return lists.Pick(n.Reasons, func(reason string) (string, bool) { return "also: " + reason, reason != n.Cause })
}
