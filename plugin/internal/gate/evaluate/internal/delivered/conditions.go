package delivered

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
)

// conditionalCause returns a change that makes a pool roll, if every such change depends on an unknown
// fact, such as the version of Helm.
func conditionalCause(mgmt management.Cluster, r *rollout.Rollout, definition model.Reference) *apply.Outcome {
	if r.Rolls != rollout.Yes || r.UnderWay {
		return nil
	}

	var first *apply.Outcome
	for _, input := range slices.Concat([]model.Reference{definition}, r.Inputs) {
		o := mgmt.Scope.Outcome(input)
		if o == nil || !o.Changes() {
			continue
		}
		if o.Condition == nil {
			return nil
		}
		first = cmp.Or(first, o)
	}
	return first
}

func conditionNote(o *apply.Outcome) model.NotEvaluated {
	return model.NotEvaluated{ID: "opaque-value", Object: o.RenderedInHead[0].Ref(), Because: o.Condition.Reason.String(), How: o.Condition.Remedy}
}
