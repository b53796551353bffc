package conditions

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

// ApplyState says what the condition reports about the Job that applies a Terraform module.
func (c Condition) ApplyState() provider.ApplyState {
	return provider.ApplyStateOf(c.Type, c.Status, c.Reason)
}

// WorstApply returns the condition with the worst ApplyState. It is zero if no apply is left.
func (l List) WorstApply() Condition {
	var worst Condition
	for _, c := range l {
		if c.ApplyState() > worst.ApplyState() {
			worst = c
		}
	}
	return worst
}

// ShowsRunningApply reports whether a Job is applying the module. That may retry a failed apply, or repair it.
func (l List) ShowsRunningApply() bool {
	return slices.ContainsFunc(l, func(c Condition) bool { return c.ApplyState() == provider.ApplyRunning })
}
