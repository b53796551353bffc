package gaps

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
)

// DescribeAssumptions returns a note for each changed gap (a part that could not be rendered) that
// passes only on an assumption. --require-complete refuses such a note.
func DescribeAssumptions(gaps []Gap) model.Result {
	var notes []model.NotEvaluated
	seen := map[string]bool{}
	for _, g := range gaps {
		if g.Assumption == "" || !g.passesOnlyByOutput {
			continue
		}

		note := assumptionNote(g)
		if !seen[note.Because] {
			seen[note.Because] = true
			notes = append(notes, note)
		}
	}
	return model.Result{NotEvaluated: notes}
}

func assumptionNote(g Gap) model.NotEvaluated {
	if g.Kind == render.ChartAssumed {
		return model.NotEvaluated{ID: "opaque-value", Because: g.Unit.String() + " is rendered on the assumption that " + g.Assumption, How: g.Advice.Text()}
	}

	because := g.Unit.String() + " passes on the assumption that " + g.Assumption
	return model.NotEvaluated{
		ID: "opaque-value", Because: because,
		How: "encrypt individual values with SOPS instead of the whole file, so that the keys stay readable, or decrypt and " + model.RenderAdvice,
	}
}
