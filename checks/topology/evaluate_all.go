package topology

import (
	"cmp"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/parallel"
)

// EvaluateAll evaluates changes in parallel. Of Clusters that differ only in their names, it evaluates
// one, the representative, and copies the findings to the others. It returns an outcome for each
// change, without findings and notes. Those are merged, in the order of changes, in the second result.
func EvaluateAll(changes []*Change) ([]Outcome, model.Result) {
	outcomes := evaluateRepresentatives(changes)
	merged := resultWithRoomFor(outcomes)
	for i, c := range changes {
		if c.representative == nil {
			merged.Merge(outcomes[i].Result)
		} else {
			c.copyResult(outcomes[i].Result, &merged)
		}
		outcomes[i].Result = model.Result{}
	}
	return outcomes, merged
}

// evaluateRepresentatives returns an outcome for each change. That of a duplicate is still about its
// representative.
func evaluateRepresentatives(changes []*Change) []Outcome {
	firstIndex := map[*Change]int{}
	for i, c := range changes {
		if _, seen := firstIndex[c.Judged()]; !seen {
			firstIndex[c.Judged()] = i
		}
	}
	evaluator := NewEvaluator()
	outcomes := make([]Outcome, len(changes))
	parallel.Each(parallel.Processors, changes, func(i int, c *Change) {
		if firstIndex[c.Judged()] == i {
			outcomes[i] = evaluator.Evaluate(c.Judged())
		}
	})
	for i, c := range changes {
		outcomes[i] = outcomes[firstIndex[c.Judged()]]
	}
	return outcomes
}

func resultWithRoomFor(outcomes []Outcome) model.Result {
	findings, notes := 0, 0
	for i := range outcomes {
		findings += len(outcomes[i].Findings)
		notes += len(outcomes[i].NotEvaluated)
	}
	return model.Result{Findings: make([]model.Finding, 0, findings), NotEvaluated: make([]model.NotEvaluated, 0, notes)}
}

// Judged returns the change that is evaluated for c: its representative, or c itself.
func (c *Change) Judged() *Change {
	return cmp.Or(c.representative, c)
}
