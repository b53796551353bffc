package gaps

import (
	"cmp"
	"path"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// A chart can render, and still not show the effect of a change. Take one that no HelmRelease installs, with
// the default value gpu: false and this template:
//
//	{{ if .Values.gpu }}
//	kind: MachineDeployment
//	...
//	{{ end }}
//
// An edit of that pool changes no output here, but a script may install the chart with gpu: true. The renderer
// records the skipped text as a gap of the chart's unit, as it does encrypted values and unused values files.
// This file decides which of those gaps may hide a change of existing machines. The others are not reported.

// hidesMachineChange reports whether a new or edited gap of the head may hide a change of existing machines.
func (f *finder) hidesMachineChange(u *target.Unit, gap render.Gap) bool {
	switch {
	case u.NotApplied:
		// A manifest that its kustomization leaves out may be applied by hand. Only two git revisions show
		// that it was edited.
		return f.change.ComparesRevisions()
	case u.IsAdded() && !u.LeavesPathOfCopy:
		return f.newUnitHidesMachineChange(u, gap)
	case gap.Kind == render.UnusedValues: // a values file with which no unit installs the chart
		return f.fileMayBeEdited(gap.File) && !f.valuesAreEvaluated(f.change.Units.Head, u, gap.File)
	case gap.Kind == render.TemplateNotReached: // a template that the known values do not render
		return f.fileMayDiffer(gap.File) && !f.templateIsAccountedFor(f.change.Units.Head, u, gap)
	}
	return true
}

// newUnitHidesMachineChange reports whether a gap of a unit that the base lacks may hide a change of existing
// machines. Such a unit usually only creates machines.
func (f *finder) newUnitHidesMachineChange(u *target.Unit, gap render.Gap) bool {
	switch {
	case u.Kind == manifest.GitRepo.Kind:
		return false // a new GitRepo of Rancher Fleet only adds bundles, and against a cluster nothing shows that it changes
	case u.IsControllerManaged() && u.Definition.GroupKind() == manifest.KappApp:
		return false // likewise, a new kapp App only adds what it fetches
	case f.mayContainDependency(u, gap.Listed):
		return true // it may create something that existing pools use, such as the ConfigMap of a NodePool
	case f.editsUnpairedCopy(u, gap):
		return true
	}
	// Against a cluster or a dump, a Flux or Argo CD object looks new even if its machines exist.
	baseHasNoUnits := f.change.BaseIsPlain()
	return u.IsControllerManaged() && baseHasNoUnits
}

// editsUnpairedCopy recognizes an edited chart or template that only looks new. With `-f after --base
// before`, before/shop and after/shop have different paths, so they are not paired once one is edited.
func (f *finder) editsUnpairedCopy(u *target.Unit, gap render.Gap) bool {
	if f.change.ComparesRevisions() || u.IsControllerManaged() {
		return false
	}
	nameOf := func(u *target.Unit) string { return cmp.Or(u.Chart, path.Base(u.Name)) }
	copies := lists.Filter(f.change.Units.Base, func(old *target.Unit) bool {
		return old.IsRemoved() && old.Kind == u.Kind && nameOf(old) == nameOf(u)
	})
	return len(copies) > 0 && !slices.ContainsFunc(copies, func(old *target.Unit) bool { return old.HasEqualGap(gap) })
}

// fileMayDiffer reports whether the change may add, edit or remove a file. It is true for every file unless two
// revisions are compared.
func (f *finder) fileMayDiffer(name string) bool {
	_, changed := f.change.Files[name]
	return changed || !f.change.ComparesRevisions()
}

// fileMayBeEdited is like fileMayDiffer, but false for a new file.
func (f *finder) fileMayBeEdited(name string) bool {
	if file, changed := f.change.Files[name]; changed {
		return file.InBase()
	}
	return !f.change.ComparesRevisions()
}

// valuesAreEvaluated reports whether another unit, or a trial render of the chart with the file, shows
// its effect.
func (f *finder) valuesAreEvaluated(units []*target.Unit, u *target.Unit, file string) bool {
	return readByAnotherUnit(units, u, file) || f.evaluatedByVariant(u, file)
}

// templateIsAccountedFor reports whether a template is rendered elsewhere, or fails the gate already.
func (f *finder) templateIsAccountedFor(units []*target.Unit, u *target.Unit, gap render.Gap) bool {
	return renderedByAnother(units, u, gap) || f.alreadyFailsGate(gap.File)
}

// readByAnotherUnit reports whether a unit really uses the file. A variant, which only tries a
// chart with a file that looks like its values, does not count.
func readByAnotherUnit(units []*target.Unit, u *target.Unit, file string) bool {
	for _, other := range units {
		isSameChart := other.File == u.File // the path of Chart.yaml
		if isSameChart || other.Variant() != nil {
			continue
		}
		if slices.Contains(other.InputFiles, file) {
			return true
		}
	}
	return false
}

// renderedByAnother reports whether another values file of the same chart renders the template.
func renderedByAnother(units []*target.Unit, u *target.Unit, gap render.Gap) bool {
	for _, other := range units {
		rendersChart := other.File == u.File && other.Rendered() && !other.HasOnlyOtherManagers()
		if rendersChart && !other.HasEqualGap(gap) {
			return true
		}
	}
	return false
}

func (f *finder) alreadyFailsGate(file string) bool {
	return slices.ContainsFunc(f.found, func(g Gap) bool { return g.File == file && g.Blocks() })
}

// evaluatedByVariant reports whether a variant of a chart of either revision shows the edit of a values file.
func (f *finder) evaluatedByVariant(chartUnit *target.Unit, file string) bool {
	for _, u := range f.change.Units.Head {
		if !u.IsVariantWith(file) || !u.VariantShowsEdit() {
			continue
		}
		if u.File == chartUnit.File || u.BaseVersion().File == chartUnit.File {
			return true
		}
	}
	return false
}
