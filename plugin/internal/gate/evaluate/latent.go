package evaluate

import (
	"cmp"
	"path"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/chart"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// A latent gap leaves nothing out of a render, but may hide the effect of a change: an
// encrypted value, a template that the values do not use, a unit that is resumed.

// hidesMachineChange reports whether a changed latent gap may hide a change of existing machines.
func (f *gapFinder) hidesMachineChange(u *target.Unit, gap render.Gap) bool {
	switch {
	case u.Idle:
		return f.ComparesRevisions()
	case u.Peer == nil && u.Kind == manifest.GitRepo.Kind:
		return false // it only adds bundles, and against a cluster nothing says that it changes
	case u.Peer == nil && u.Definition != nil && u.Definition.GroupKind() == manifest.KappApp:
		return false // the same holds for what it fetches
	case u.Peer == nil && f.holdsInUse(u, gap.Holds):
		return true
	case u.Peer == nil && f.editsNamesake(u, gap):
		return true
	case u.Peer == nil: // its machines exist only if the base is a cluster that has them
		return u.Definition != nil && f.BaseIsPlain()
	case gap.Reason == chart.UnusedValues:
		return f.fileEdited(gap.File) && !f.valuesAreEvaluated(f.Units.Head, u, gap.File)
	case gap.Reason == chart.Unexercised:
		return f.fileDiffers(gap.File) && !f.templateIsAccountedFor(f.Units.Head, u, gap)
	}
	return true
}

// editsNamesake reports whether a gap is new in a chart or template that a folder of base
// files has too. Their paths differ, so the two are not paired once one is edited.
func (f *gapFinder) editsNamesake(u *target.Unit, gap render.Gap) bool {
	if f.ComparesRevisions() || u.Definition != nil {
		return false
	}
	edited := false
	for _, old := range f.Units.Base {
		switch {
		case old.Peer != nil, old.Kind != u.Kind:
		case cmp.Or(old.Chart, path.Base(old.Name)) != cmp.Or(u.Chart, path.Base(u.Name)):
		case hasGap(old, gap):
			return false
		default:
			edited = true
		}
	}
	return edited
}

// baseHidesMachineChange is for a latent gap that only the base has. Removing what was not
// evaluated, or moving and editing it, can do as much as an edit in place.
func (f *gapFinder) baseHidesMachineChange(u *target.Unit, gap render.Gap) bool {
	file := f.WithoutRevision(gap.File)
	switch {
	case f.holdsInUse(u, gap.Holds):
		return true
	case u.Definition != nil && u.Peer == nil: // its visible pools get verdicts
		return gap.Extent == render.AnyObjects
	case u.Definition != nil:
		return true
	case u.Idle, f.inNewUnit(u, gap):
		return false
	case gap.Reason == chart.UnusedValues:
		return f.contentLost(u, file) && !f.valuesAreEvaluated(slices.Concat(f.Units.Base, f.Units.Head), u, file)
	case gap.Reason == chart.Unexercised:
		if !f.contentLost(u, file) || f.reported(file) {
			return false
		}
		return !f.templateIsAccountedFor(f.Units.Base, u, gap)
	}
	return u.Peer == nil && slices.ContainsFunc(u.Inputs, func(name string) bool { return f.contentLost(u, name) })
}

// fileDiffers is true for any file unless two revisions are compared.
func (f *gapFinder) fileDiffers(name string) bool {
	_, changed := f.Files[name]
	return changed || !f.ComparesRevisions()
}

// fileEdited is fileDiffers for a file that the base has.
func (f *gapFinder) fileEdited(name string) bool {
	if file, changed := f.Files[name]; changed {
		return file.InBase()
	}
	return !f.ComparesRevisions()
}

// valuesAreEvaluated reports whether another unit shows what a values file of a chart does.
func (f *gapFinder) valuesAreEvaluated(side []*target.Unit, u *target.Unit, file string) bool {
	return readByAnother(side, u, file) || f.evaluatedByVariant(u, file)
}

// templateIsAccountedFor reports whether a template is rendered elsewhere, or fails the gate already.
func (f *gapFinder) templateIsAccountedFor(side []*target.Unit, u *target.Unit, gap render.Gap) bool {
	return exercisedByAnother(side, u, gap) || f.reported(gap.File)
}

func readByAnother(side []*target.Unit, u *target.Unit, file string) bool {
	for _, other := range side {
		if other.File == u.File || render.VariantOf(other.Unit) != nil {
			continue
		}
		if slices.Contains(other.Inputs, file) {
			return true
		}
	}
	return false
}

// exercisedByAnother reports whether another values file of the same chart renders the template.
func exercisedByAnother(side []*target.Unit, u *target.Unit, gap render.Gap) bool {
	for _, other := range side {
		rendersChart := other.File == u.File && other.Rendered()
		if rendersChart && !hasGap(other, gap) {
			return true
		}
	}
	return false
}

func (f *gapFinder) reported(file string) bool {
	return slices.ContainsFunc(f.found, func(g Gap) bool { return g.File == file && g.Blocks() })
}
