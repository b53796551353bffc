package delivered

import (
	"cmp"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/delivery"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/scope"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// ReviewIt is the last remedy for whatever cannot be evaluated.
const ReviewIt = "review the change and approve it"

// doubtsByUser finds the objects with hidden values, by everything that depends on them.
func doubtsByUser(of *pipeline.Scope) map[model.Reference]*apply.Outcome {
	doubts := map[model.Reference]*apply.Outcome{}
	for _, o := range of.Outcomes() {
		if o.Doubt == "" {
			continue
		}
		for user := range of.Dependencies().Users(o.Reference) {
			doubts[user] = cmp.Or(doubts[user], o)
		}
	}
	return doubts
}

func hiddenValue(doubt *apply.Outcome) model.NotEvaluated {
	how := ReviewIt + ", or check the decrypted and rendered manifests with -f -"
	if doubt.Remedy != "" {
		how = doubt.Remedy + ", or " + ReviewIt
	}
	return model.NotEvaluated{ID: "opaque-value", Object: doubt.Head[0].Ref(), Because: doubt.Doubt, How: how}
}

// unstableObjects reports those that differ with every render.
func unstableObjects(sides scope.Sides) []model.Finding {
	var out []model.Finding
	for _, o := range sides.Delivery.Outcomes() {
		if o.Unstable != nil && isReported(sides, o) {
			out = append(out, delivery.Unstable(scope.LastManifest(o), o.Unstable.Field, o.Unstable.Reason))
		}
	}
	return out
}

// hiddenSizes warns of the sizes that change unseen. Their objects look unchanged, so isReported
// would leave them out under --changed-only.
func hiddenSizes(sides scope.Sides) []model.Finding {
	var out []model.Finding
	for _, o := range sides.Delivery.Outcomes() {
		for _, field := range lists.Distinct(o.HiddenSizes) {
			object := scope.LastManifest(o)
			if o.Head[0].Unit.InScope() && sides.Selects(object) {
				out = append(out, delivery.HiddenSize(object, field))
			}
		}
	}
	return out
}

// keepsExistingMachines reports whether a verdict makes a promise that a hidden value could break.
func keepsExistingMachines(p verdict.Pool, own *apply.Outcome) bool {
	if p.Rolls != rollout.No {
		return false
	}
	return !p.Empty() && !certainlyNew(own)
}

func certainlyNew(o *apply.Outcome) bool {
	if o == nil {
		return false
	}
	return o.Action == apply.Create && o.Doubt == ""
}

// cannotRoll is the only way in which a verdict gets milder. Between two revisions, what could
// not be evaluated does not matter if the pool is new, or none of its inputs changed.
func cannotRoll(sides scope.Sides, r *rollout.Rollout, own *apply.Outcome) bool {
	switch {
	case own == nil, !sides.Change.ComparesRevisions():
		return false
	case certainlyNew(own):
		return len(own.Desired[0].Placeholders) > 0
	case sides.Delivery.Reached(own.Reference):
		return false
	}
	for _, input := range r.Inputs {
		if o := sides.Delivery.Outcome(input); o != nil && o.Changes() {
			return false
		}
	}
	return true
}
