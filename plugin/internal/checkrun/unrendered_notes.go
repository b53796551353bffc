package checkrun

import (
	"slices"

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

// gapNotes leaves out a file or folder that a kustomization has stopped listing, if its objects are pruned. The
// report is about that deletion, so nothing is left to evaluate.
func gapNotes(gaps []evaluate.Gap, change *pipeline.Change) []model.NotEvaluated {
	prunedFiles := map[string]bool{}
	for _, scope := range change.Scopes {
		for _, o := range scope.Outcomes() {
			if o.Action >= apply.MayDelete && len(o.Old) > 0 {
				prunedFiles[change.WithoutRevision(o.Old[0].Origin.File)] = true
			}
		}
	}
	return lists.FilterMap(gaps, func(g evaluate.Gap) (model.NotEvaluated, bool) {
		wasUnlisted := g.Unit.InBothRevisions() && g.Unit.BaseVersion().NotApplied
		isNewlyUnlisted := g.Unit.NotApplied && !wasUnlisted && !g.Blocks()
		isPruned := prunedFiles[g.File] || slices.ContainsFunc(g.Unit.InputFiles, func(name string) bool { return prunedFiles[name] })
		return gapNote(g), !isNewlyUnlisted || !isPruned
	})
}

func gapNote(g evaluate.Gap) model.NotEvaluated {
	if def := g.Unit.Definition; def != nil {
		return model.NotEvaluated{ID: "patched", Object: def.Ref(), Because: g.Message, How: g.Advice.Text()}
	}
	return UnreadFileNotes([]model.Problem{{Position: g.Position, Message: g.Message, How: g.Advice.Text()}})[0]
}
