package checkrun

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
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
	wasApplied := inputsOfPruningUnits(change)
	return lists.FilterMap(gaps, func(g evaluate.Gap) (model.NotEvaluated, bool) {
		isPruned := g.Unit.NotApplied && !g.Blocks() && wasApplied[g.File]
		return gapNote(g), !isPruned
	})
}

// inputsOfPruningUnits returns the files that a unit read in the base, if the change may delete any of its objects.
func inputsOfPruningUnits(change *pipeline.Change) map[string]bool {
	files, seen := map[string]bool{}, map[*target.Unit]bool{}
	for _, o := range lists.FlatMap(change.Scopes, (*pipeline.Scope).Outcomes) {
		if !o.MayBeDeleted() || len(o.RenderedInBase) == 0 || seen[o.RenderedInBase[0].Unit] {
			continue
		}
		unit := o.RenderedInBase[0].Unit
		seen[unit] = true
		for _, name := range unit.InputFiles {
			files[change.WithoutRevision(name)] = true
		}
	}
	return files
}

func gapNote(g evaluate.Gap) model.NotEvaluated {
	if def := g.Unit.Definition; def != nil {
		return model.NotEvaluated{ID: "patched", Object: def.Ref(), Because: g.Message, How: g.Advice.Text()}
	}
	return UnreadFileNotes([]model.Problem{{Position: g.Position, Message: g.Message, How: g.Advice.Text()}})[0]
}
