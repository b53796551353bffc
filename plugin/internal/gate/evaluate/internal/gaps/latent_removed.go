package gaps

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
)

// baseHidesMachineChange reports whether machines may change because u, a chart or release of the base, loses a
// part that was not evaluated (a gap), such as a template that its known values skip. Removing such a part, or
// moving and editing it, can do as much as an edit in place.
func (f *finder) baseHidesMachineChange(u *target.Unit, gap render.Gap) bool {
	switch {
	case f.mayContainDependency(u, gap.Listed), f.renderedRisks(u).exist():
		return true
	case !u.IsControllerManaged():
		return f.losesUnevaluatedFile(u, gap)
	case u.IsRemoved():
		// The rendered pools of a removed release get verdicts, so only further objects matter.
		return gap.Extent == render.AnyObjects
	}
	return true // The release stays, and loses whatever the gap contained.
}

// losesUnevaluatedFile reports whether a chart or folder of the base, which a script may apply, loses a
// template or values file whose effect nothing shows.
func (f *finder) losesUnevaluatedFile(u *target.Unit, gap render.Gap) bool {
	if u.NotApplied || f.movedWithUnit(u, gap) {
		return false
	}

	units := f.change.Units
	file := f.change.WithoutRevision(gap.File) // Paths of the base start with its git revision.
	if gap.Kind == render.UnusedValues {
		return f.isEditedOrRemoved(u, file) && !f.valuesAreEvaluated(slices.Concat(units.Base, units.Head), u, file)
	}
	if gap.Kind == render.TemplateNotReached {
		return f.isEditedOrRemoved(u, file) && !f.alreadyFailsGate(file) && !f.templateIsAccountedFor(units.Base, u, gap)
	}
	return u.IsRemoved() && slices.ContainsFunc(u.InputFiles, func(name string) bool { return f.isEditedOrRemoved(u, name) })
}
