package evaluate

import (
	"cmp"
	"path"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// A latent gap is in a unit that renders, but whose output may not show the effect of a change. Take a
// chart that no HelmRelease installs, with the default value gpu: false and this template:
//
//	{{ if .Values.gpu }}
//	kind: MachineDeployment
//	...
//	{{ end }}
//
// An edit of that pool changes no output here, but a script may install the chart with gpu: true. Other
// latent gaps are encrypted values, and values files with which no unit installs the chart. This file
// decides which of them may hide a change of existing machines. The others are not reported.

// hidesMachineChange reports whether a changed latent gap may hide a change of existing machines.
func (f *gapFinder) hidesMachineChange(u *target.Unit, gap render.Gap) bool {
	switch {
	case u.NotApplied: // no unit delivers these manifests
		return f.change.ComparesRevisions()
	case !inBothRevisions(u):
		return f.newUnitHidesMachineChange(u, gap)
	case gap.Kind == render.UnusedValues: // a values file with which no unit installs the chart
		return f.fileMayBeEdited(gap.File) && !f.valuesAreEvaluated(f.change.Units.Head, u, gap.File)
	case gap.Kind == render.TemplateNotReached: // a template that the known values do not render
		return f.fileMayDiffer(gap.File) && !f.templateIsAccountedFor(f.change.Units.Head, u, gap)
	}
	return true
}

// newUnitHidesMachineChange handles a unit that the base lacks, which usually only creates machines.
func (f *gapFinder) newUnitHidesMachineChange(u *target.Unit, gap render.Gap) bool {
	switch {
	case u.Kind == manifest.GitRepo.Kind:
		return false // a new GitRepo only adds bundles, and against a cluster nothing shows that it changes
	case isControllerManaged(u) && u.Definition.GroupKind() == manifest.KappApp:
		return false // likewise, a new kapp App only adds what it fetches
	case f.mayContainDependency(u, gap.Listed), f.editsUnpairedCopy(u, gap):
		return true
	}
	// Against a cluster or a dump, a Flux or Argo CD object looks new even if its machines exist.
	return isControllerManaged(u) && f.change.BaseIsPlain()
}

// editsUnpairedCopy recognizes an edited chart or template that only looks new. With `-f after --base
// before`, before/shop and after/shop have different paths, so they are not paired once one is edited.
func (f *gapFinder) editsUnpairedCopy(u *target.Unit, gap render.Gap) bool {
	if f.change.ComparesRevisions() || isControllerManaged(u) {
		return false
	}
	nameOf := func(u *target.Unit) string { return cmp.Or(u.Chart, path.Base(u.Name)) }
	copies := lists.Filter(f.change.Units.Base, func(old *target.Unit) bool {
		return !inBothRevisions(old) && old.Kind == u.Kind && nameOf(old) == nameOf(u)
	})
	return len(copies) > 0 && !slices.ContainsFunc(copies, func(old *target.Unit) bool { return hasEqualGap(old, gap) })
}

// baseHidesMachineChange is hidesMachineChange for a latent gap that only the base has. Removing
// something that was not evaluated, or moving and editing it, can do as much as an edit in place.
func (f *gapFinder) baseHidesMachineChange(u *target.Unit, gap render.Gap) bool {
	file := f.change.WithoutRevision(gap.File)
	switch {
	case f.mayContainDependency(u, gap.Listed):
		return true
	case isControllerManaged(u) && !inBothRevisions(u): // the unit is removed; its visible pools get verdicts, but it may have had more
		return gap.Extent == render.AnyObjects
	case isControllerManaged(u): // the unit stays, and what the gap hid is gone
		return true
	case u.NotApplied, f.movedWithUnit(u, gap): // it was not delivered, or only moves
		return false
	case gap.Kind == render.UnusedValues:
		return f.contentIsLost(u, file) && !f.valuesAreEvaluated(slices.Concat(f.change.Units.Base, f.change.Units.Head), u, file)
	case gap.Kind == render.TemplateNotReached:
		if !f.contentIsLost(u, file) || f.alreadyFailsGate(file) {
			return false
		}
		return !f.templateIsAccountedFor(f.change.Units.Base, u, gap)
	}
	return !inBothRevisions(u) && slices.ContainsFunc(u.InputFiles, func(name string) bool { return f.contentIsLost(u, name) })
}

// fileMayDiffer is true for every file unless two revisions are compared.
func (f *gapFinder) fileMayDiffer(name string) bool {
	_, changed := f.change.Files[name]
	return changed || !f.change.ComparesRevisions()
}

// fileMayBeEdited is like fileMayDiffer, but false for a new file.
func (f *gapFinder) fileMayBeEdited(name string) bool {
	if file, changed := f.change.Files[name]; changed {
		return file.InBase()
	}
	return !f.change.ComparesRevisions()
}

// valuesAreEvaluated reports whether another unit, or a trial render of the chart with the file, shows
// its effect.
func (f *gapFinder) valuesAreEvaluated(side []*target.Unit, u *target.Unit, file string) bool {
	return readByAnotherUnit(side, u, file) || f.evaluatedByVariant(u, file)
}

// templateIsAccountedFor reports whether a template is rendered elsewhere, or fails the gate already.
func (f *gapFinder) templateIsAccountedFor(side []*target.Unit, u *target.Unit, gap render.Gap) bool {
	return renderedByAnother(side, u, gap) || f.alreadyFailsGate(gap.File)
}

// readByAnotherUnit reports whether a unit really uses the file. Trial renders (variants) do not count.
func readByAnotherUnit(side []*target.Unit, u *target.Unit, file string) bool {
	for _, other := range side {
		if other.File == u.File || other.Variant() != nil {
			continue
		}
		if slices.Contains(other.InputFiles, file) {
			return true
		}
	}
	return false
}

// renderedByAnother reports whether another values file of the same chart renders the template.
func renderedByAnother(side []*target.Unit, u *target.Unit, gap render.Gap) bool {
	for _, other := range side {
		rendersChart := other.File == u.File && other.Rendered()
		if rendersChart && !hasEqualGap(other, gap) {
			return true
		}
	}
	return false
}

func (f *gapFinder) alreadyFailsGate(file string) bool {
	return slices.ContainsFunc(f.found, func(g Gap) bool { return g.File == file && g.Blocks() })
}
