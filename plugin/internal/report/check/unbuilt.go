package check

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
)

// breaksBuild reports whether the change breaks a unit, such as a Kustomization: Flux or Argo CD cannot
// build it either, it fails the gate, and it did not fail to build in the base revision.
func breaksBuild(r *evaluate.Result) bool {
	if r.Files == nil {
		return false
	}

	for _, g := range r.Gaps {
		if g.InBase || !g.Blocks() || !g.Unit.FailsToBuild() {
			continue
		}
		if g.Unit.OtherSide == nil || !g.Unit.OtherSide.FailsToBuild() {
			return true
		}
	}
	return false
}

// isUnrenderable reports whether a part fails the gate, and no further input would let the plugin render it.
func isUnrenderable(g evaluate.Gap) bool {
	kinds := []render.GapKind{render.ToolNotRun, render.LimitReached, render.FolderRemoved}
	needsSeparateChanges := g.Advice.Remedy == model.Advise(render.MergeItFirst) || g.Digests.Inputs == model.IntermediateStateNoteID
	needsEdit := g.Cause == render.Broken || g.LosesSource || g.MayDeletePoolNamespace()
	return g.Blocks() && (needsEdit || needsSeparateChanges || slices.Contains(kinds, g.Kind))
}
