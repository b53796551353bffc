package arrival

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
)

// recordRenderFailures handles the charts and Kustomizations that could not be fully rendered. If only some
// values are missing, their pools are known, and are all waited for. Otherwise the plan is incomplete.
func (p *planner) recordRenderFailures(failures []evaluate.Gap) {
	for _, failure := range failures {
		switch {
		case !failure.Blocks():
			continue
		case rendersPoolsWithUnknownFields(failure):
			for _, o := range failure.Unit.Objects {
				p.hasUnknownEffect[displayName(o.Reference())] = true
			}
		default:
			p.unrendered[failure.Unit] = true
			p.notEvaluated(model.Position{}, failure.Message, "supply what is missing with --fetch or --source, name it with --unrelated if it creates no machines, or name the pools to wait for instead of using --filename")
		}
	}
}

// rendersPoolsWithUnknownFields reports whether the output has pools, and lacks only the values of some fields.
func rendersPoolsWithUnknownFields(failure evaluate.Gap) bool {
	return failure.Extent == render.OnlyFields && slices.ContainsFunc(failure.Unit.Objects, isPool)
}

// isMissingForRenderFailure reports whether an object looks deleted only because the chart or Kustomization that
// produced it could not be rendered in one of the two revisions.
func (p *planner) isMissingForRenderFailure(o *apply.Outcome) bool {
	if o == nil || len(o.RenderedInHead) > 0 {
		return false
	}
	return slices.ContainsFunc(o.RenderedInBase, func(m target.DeliveredObject) bool { return p.unrendered[m.Unit] || p.unrendered[m.Unit.OtherSide] })
}

func isPool(o *render.Object) bool { return kinds.HasVerdict(o.GroupKind()) }
