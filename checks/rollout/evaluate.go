package rollout

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/rules"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Evaluate returns a verdict for every pool in the new state, sorted by namespace, cluster, kind and
// name, and the findings of the rules.
func Evaluate(in Input) (out []Rollout, result model.Result) {
	return compare.Evaluate(in, func(change *compare.Change) model.Result {
		return model.Run(Rules(), change)
	})
}

// Rule is one rule about a change.
type Rule = model.Rule[*compare.Change]

// Rules lists the rules in the order of the documentation.
func Rules() []Rule { return rules.All() }
