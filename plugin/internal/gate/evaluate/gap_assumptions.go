package evaluate

import (
	"errors"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
)

// describeAssumptions lists the changed parts that pass only on an assumption about their hidden
// inputs, which --require-complete refuses, or about a tool that is not run, which it accepts.
func describeAssumptions(gaps []Gap) model.Result {
	var notes []model.NotEvaluated
	seen := map[string]bool{}
	for _, g := range gaps {
		if g.Assumption == "" || !g.passesByOutput {
			continue
		}

		note := assumptionOf(g)
		if !seen[note.Because] {
			seen[note.Because] = true
			notes = append(notes, note)
		}
	}
	return model.Result{NotEvaluated: notes}
}

func assumptionOf(g Gap) model.NotEvaluated {
	if errors.Is(g.Err, render.ErrChartAssumed) {
		return model.NotEvaluated{ID: "opaque-value", Because: g.Unit.String() + " is rendered on the assumption that " + g.Assumption, How: g.How}
	}

	because := g.Unit.String() + " passes on the assumption that " + g.Assumption
	if g.ToolNotRun {
		return model.NotEvaluated{
			ID: "tool-assumed", Because: because,
			How: "render it and pipe the result to -f -, or name it with --unrelated if it makes no machines",
		}
	}
	return model.NotEvaluated{
		ID: "opaque-value", Because: because,
		How: "encrypt single values with SOPS, so that the keys can be read, or check the decrypted and rendered manifests with -f -",
	}
}
