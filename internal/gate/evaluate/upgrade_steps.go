package evaluate

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology/plan"
)

// upgradeSteps finds the plans of the Clusters that were judged.
func (s *scope) upgradeSteps() func(*checks.Object) []plan.Step {
	steps := map[*checks.Object][]plan.Step{}
	for _, c := range s.Clusters {
		steps[c.New.Object] = c.Steps()
	}
	return func(cluster *checks.Object) []plan.Step { return steps[cluster] }
}
