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

// Warning returns the finding that says that the pool may be scaled down.
func (h HiddenSize) Warning() model.Finding {
	return delivery.HiddenSize(syncplan.LastManifest(h.Outcome), h.Field)
}
