package pipeline

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// MayEditSkippedObjects reports whether the change may add, edit or delete objects of some kinds that the parser left out.
func (c *Change) MayEditSkippedObjects(hasKind func(model.GroupKind) bool) bool {
	inChangedUnit := func(u *target.Unit) bool {
		return slices.ContainsFunc(u.SkippedKinds(), hasKind) && unitOrDeliveryChanges(u)
	}
	// A file that has only skipped objects is no unit.
	inFile := func(g *render.Graph) bool {
		return slices.ContainsFunc(g.ParsedFiles(), func(name string) bool {
			f := g.Manifests(name)
			return f != nil && slices.ContainsFunc(manifest.SkippedIn(f), func(o manifest.Skipped) bool { return hasKind(o.GroupKind) })
		})
	}
	return slices.ContainsFunc(c.Units.HeadAndBase(), inChangedUnit) || slices.ContainsFunc(slices.Concat(c.base.Graphs, c.head.Graphs), inFile)
}
