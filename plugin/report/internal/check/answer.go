package check

import (
	"strconv"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology/plan"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
)

// Steps describes each step of the Cluster's upgrade plan, in order.
func (s ClusterSummary) Steps() []string {
	if s.Change == nil {
		return nil
	}
	controlPlaneVersion := s.Change.Present()
	return lists.Map(s.Change.Steps(), func(step plan.Step) string { return stepText(step, &controlPlaneVersion) })
}

// NumberedSteps returns Steps with the prefixes "1. ", "2. " and so on.
func (s ClusterSummary) NumberedSteps() []string {
	steps := s.Steps()
	for i := range steps {
		steps[i] = strconv.Itoa(i+1) + ". " + steps[i]
	}
	return steps
}

// Remarks names the pools that stay at their version, and says where the upgrade stalls.
func (s ClusterSummary) Remarks() []string {
	if s.Change.Refused {
		return nil
	}
	out := lists.Map(s.Change.Stays, stayText)
	if s.Change.Stalled != "" {
		out = append(out, "the upgrade then stops: "+display.Clean(s.Change.Stalled))
	}
	return out
}

// NextEdits returns the edits to make instead of a refused change of the Cluster.
func (s ClusterSummary) NextEdits() []string { return s.Change.nextEdits() }
