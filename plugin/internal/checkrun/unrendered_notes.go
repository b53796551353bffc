package checkrun

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
)

// needsGapNote reports whether a part that could not be rendered gets a "not evaluated" note.
func (req *Request) needsGapNote(g evaluate.Gap, change *pipeline.Change) bool {
	switch {
	case g.Excluded: // by the user
		return false
	case g.Blocks(): // it fails the gate
		return true
	case g.Changed: // an applied unit that was compared with a base, and does not block, cannot affect machines
		return g.Unit.NotApplied || !change.HasBase()
	}
	hasFluxOrArgoObject := g.Unit.Definition != nil
	return req.Policy.options.RequireComplete && !hasFluxOrArgoObject
}

// gapNotes gives no advice for a file that is no longer applied, if the report is about the pruning of its objects.
func gapNotes(gaps []evaluate.Gap, change *pipeline.Change) []model.NotEvaluated {
	prunedFiles := map[string]bool{}
	for _, scope := range change.Scopes {
		for _, o := range scope.Outcomes() {
			if o.Action >= apply.MayDelete && len(o.Old) > 0 {
				prunedFiles[change.WithoutRevision(o.Old[0].Origin.File)] = true
			}
		}
	}
	return lists.Map(gaps, func(g evaluate.Gap) model.NotEvaluated {
		note := gapNote(g)
		if g.Unit.NotApplied && !g.Blocks() && prunedFiles[g.File] {
			note.How = ""
		}
		return note
	})
}

func gapNote(g evaluate.Gap) model.NotEvaluated {
	if def := g.Unit.Definition; def != nil {
		return model.NotEvaluated{ID: "patched", Object: def.Ref(), Because: g.Message, How: g.Advice.Text()}
	}
	return UnreadFileNotes([]model.Problem{{Position: g.Position, Message: g.Message, How: g.Advice.Text()}})[0]
}
