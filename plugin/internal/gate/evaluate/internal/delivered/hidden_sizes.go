package delivered

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/delivery"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/syncplan"
)

// HiddenSize is a replicas field that may change invisibly, as when its ciphertext changes.
type HiddenSize struct {
	Outcome *apply.Outcome
	Field   string
}

// HiddenSizes lists such fields of the selected objects.
func HiddenSizes(mgmt management.Cluster) []HiddenSize {
	var out []HiddenSize
	for _, o := range mgmt.Scope.Outcomes() {
		for _, field := range lists.Distinct(o.HiddenReplicaFields) {
			if o.RenderedInHead[0].Unit.SelectedOnEitherSide() && mgmt.Selects(syncplan.LastManifest(o)) {
				out = append(out, HiddenSize{Outcome: o, Field: field})
			}
		}
	}
	return out
}

// Variables lists the variables without a value that the change puts into the field, or takes out of it.
func (h HiddenSize) Variables() []model.Placeholder {
	return lists.Filter(h.Outcome.UnsetSizes, func(p model.Placeholder) bool { return p.Field == h.Field })
}

// ReplacesVariable reports whether only the old size cannot be read.
func (h HiddenSize) ReplacesVariable() bool { return h.Outcome.ReplacedVariables[h.Field] != "" }

// Warning returns the finding that says that the pool may be scaled down.
func (h HiddenSize) Warning() model.Finding {
	warning := delivery.HiddenSize(syncplan.LastManifest(h.Outcome), h.Field)
	switch variables := h.Variables(); {
	case h.ReplacesVariable():
		warning.Message = warning.Object.Kind + " " + warning.Object.Name + ": " + h.Field + " was " + variables[0].String() + ", which has no value, so the pool may be scaled down"
	case len(variables) > 0:
		warning.Position = variables[0].Position // The rendered manifest lacks the field.
	}
	return warning
}
