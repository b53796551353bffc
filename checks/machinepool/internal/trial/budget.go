package trial

import (
	"github.com/hashicorp/hcl/v2"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/language"
)

// An evaluation has a budget of steps. These constants set the cost of data and of blocks.
const (
	bytesPerStep  = 100
	stepsPerBlock = 100
)

// chargeSteps charges work to the run's budget, and reports whether any is left.
func (r *Run) chargeSteps(steps int) bool {
	r.steps += steps
	if r.steps > maxSteps || r.depth > maxDepth {
		r.evaluator.exhausted = true
	}
	return !r.evaluator.exhausted
}

// chargeForValue charges the run for the size of a new value, so that one which doubles at each step
// exhausts the budget.
func (s *scope) chargeForValue(v cty.Value, diags hcl.Diagnostics) (cty.Value, hcl.Diagnostics) {
	if diags.HasErrors() || !s.run.chargeSteps(costInSteps(v)) {
		return cty.DynamicVal, diags
	}
	if v.Type() == cty.String && language.Oversized(v) {
		return cty.DynamicVal, nil
	}
	return v, nil
}

func costInSteps(v cty.Value) int {
	if text, ok := AsString(v); ok {
		return len(text) / bytesPerStep
	}
	if !isKnownNonNull(v) || !v.CanIterateElements() {
		return 0
	}
	total := 0
	for _, element := range v.Elements() {
		total += 1 + costInSteps(element)
		if total > maxSteps {
			break
		}
	}
	return total
}
