package evaluate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/target"
)

// A latent gap leaves nothing out of a render, but may hide the effect of a change: an
// encrypted value, a template that the values do not use, a unit that is resumed.

// hidesMachineChange reports whether a changed latent gap may hide a change of existing machines.
func (f *gapFinder) hidesMachineChange(u *target.Unit, gap render.Gap) bool {
	switch {
	case u.Idle:
		return f.ComparesRevisions()
	case u.Peer == nil && f.holdsInUse(gap.Holds):
		return true
	case u.Peer == nil: // its machines exist only if the base is a cluster that has them
		return u.Definition != nil && f.BaseIsPlain()
	case gap.Reason == render.UnusedValues:
		return f.fileEdited(gap.File) && !f.readByAnother(u, gap.File)
	case gap.Reason == render.Unexercised:
		return f.fileDiffers(gap.File) && !f.exercisedByAnother(u, gap) && !f.reported(gap.File)
	}
	return true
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

func (f *gapFinder) readByAnother(u *target.Unit, file string) bool {
	for _, other := range f.Units.Head {
		if other.File != u.File && slices.Contains(other.Inputs, file) {
			return true
		}
	}
	return false
}

// exercisedByAnother reports whether another values file of the same chart renders the template.
func (f *gapFinder) exercisedByAnother(u *target.Unit, gap render.Gap) bool {
	for _, other := range f.Units.Head {
		if other.File == u.File && other.Rendered() && !hasGap(other, gap) {
			return true
		}
	}
	return false
}

func (f *gapFinder) reported(file string) bool {
	return slices.ContainsFunc(f.found, func(g Gap) bool { return g.File == file && g.Blocks() })
}
