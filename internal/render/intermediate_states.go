package render

import (
	"path"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// The inputs of a HelmRelease, Kustomization or Application reach its controller one by one, so the
// cluster can pass through a state that neither commit has:
//
//	base     old chart, old values
//	between  old chart, new values, which may roll the pools by itself
//	head     new chart, new values
//
// This file renders such an intermediate state. Package apply decides which ones can occur.

// IntermediateState says which inputs of a unit come from the head. All others come from the base.
type IntermediateState struct {
	// Files are those of the unit's git branch, and Definition is its Flux or Argo CD object.
	Files, Definition bool
	// Objects are among the unit's EditedInputs.
	Objects []model.Reference
}

// EditedInput is a ConfigMap, Secret or Flux source that a unit reads, and that differs between two revisions.
type EditedInput struct {
	model.Reference
	// Object is from the head, unless only the base has it. Provider is the unit that delivers it there.
	Object   *Object
	Provider ID
}

// CanRenderStates reports whether a Flux or Argo CD object defines the unit, and it was rendered
// from its revision. EditedInputs and the functions that render a state require that.
func CanRenderStates(u *Unit) bool {
	return u.node != nil && u.Definition != nil && u.node.isRendered() && u.node.lastGoodBuild == nil
}

// EditedInputs compares the objects that a unit reads. It omits an object that comes or goes with
// the reference to it, such as a ConfigMap with a hash in its name. Without that, the unit would only fail.
func EditedInputs(base, head *Unit) []EditedInput {
	var edited []EditedInput
	for _, ref := range lists.Distinct(slices.Concat(base.LookedUpObjects, head.LookedUpObjects)) {
		before, after := base.node.find(ref), head.node.find(ref)
		existsInBoth := len(before) > 0 && len(after) > 0
		isReadInBoth := slices.Contains(base.LookedUpObjects, ref) && slices.Contains(head.LookedUpObjects, ref)
		if (existsInBoth || isReadInBoth) && !slices.EqualFunc(before, after, haveSameContent) {
			latest := slices.Concat(after, before)[0]
			edited = append(edited, EditedInput{Reference: ref, Object: latest.Object, Provider: latest.provider.id})
		}
	}
	return edited
}

// find returns the objects in git that a planned unit may mean by a name.
func (n *node) find(ref model.Reference) []providedObject {
	return n.Graph.findNearest(n, ref)
}

// InIntermediateState renders a unit with some inputs of each revision. If those amount to the inputs of base, it
// returns base itself. It returns nil if the unit's folder does not exist in that state.
func InIntermediateState(base, head *Unit, state IntermediateState) *Unit {
	from := func(isNew bool) *Unit {
		if isNew {
			return head
		}
		return base
	}
	edited := lists.Map(EditedInputs(base, head), func(in EditedInput) model.Reference { return in.Reference })
	find := func(ref model.Reference) []providedObject {
		if slices.Contains(edited, ref) {
			return from(slices.Contains(state.Objects, ref)).node.find(ref)
		}
		if found := head.node.find(ref); len(found) > 0 {
			return found
		}
		return base.node.find(ref)
	}

	n := from(state.Files).node.plannedWith(from(state.Definition).node.definition, find)
	if n.state.planned == base.node.state.planned {
		return base
	}
	return n.renderState(head.Parent)
}

// ChildInIntermediateState renders a unit, such as a HelmRelease, as a state of its parent defines it. It returns nil
// if that state gives it no definition, or the inputs that it has in the base or in the head.
func ChildInIntermediateState(parent, base, head *Unit) *Unit {
	inParent := func(ref model.Reference) []providedObject {
		return lists.FilterMap(parent.node.objects(), func(o *Object) (providedObject, bool) {
			return providedObject{o, parent.node}, o.Reference() == ref
		})
	}
	find := func(ref model.Reference) []providedObject {
		if found := inParent(ref); len(found) > 0 {
			return found
		}
		return head.node.find(ref)
	}
	definitions := inParent(head.Definition.Reference())
	if len(definitions) == 0 {
		return nil
	}

	for _, u := range []*Unit{base, head} {
		findsOtherObject := func(l lookup) bool { return !slices.EqualFunc(l.found, find(l.ref), haveSameContent) }
		if manifest.Equal(u.node.definition.Object, definitions[0].Object.Object) && !slices.ContainsFunc(u.node.lookups, findsOtherObject) {
			return nil
		}
	}
	return head.node.plannedWith(definitions[0].Object, find).renderState(parent)
}

// plannedWith plans a copy of the node, with the same files.
func (n *node) plannedWith(definition *Object, find func(model.Reference) []providedObject) *node {
	copied := *n
	copied.definition, copied.findInState, copied.missingFolder = definition, find, ""
	copied.sources = &remoteSources{wanted: true} // do not postpone downloads
	n.Graph.plan(&copied)
	return &copied
}

func (n *node) renderState(parent *Unit) *Unit {
	if n.missingFolder != "" {
		return nil
	}
	n.Render()
	return n.Graph.newUnit(n, parent)
}

// MissesKustomization reports whether Argo CD would run kustomize in a folder of the unit that has no kustomization.
// That fails, whereas the folder renders to no objects here.
func (u *Unit) MissesKustomization() bool { return u.node != nil && u.node.KustomizationMissing }

// IsReleaseOfGitChart reports whether a Flux or Argo CD object installs a chart from git, and was rendered.
func (u *Unit) IsReleaseOfGitChart() bool {
	return CanRenderStates(u) && u.Rendered() && slices.ContainsFunc(u.node.charts, func(c Chart) bool { return len(c.Files()) > 0 })
}

// KeepsPackagedChart reports whether Flux goes on using the chart of base when the release becomes next.
// source-controller packages a chart again only if its name, its version or the HelmChart's spec changes.
func KeepsPackagedChart(base, next *Unit) bool {
	if base.node == nil || next.node == nil {
		return false
	}
	// This digest of the HelmChart's spec is empty unless it has reconcileStrategy: ChartVersion.
	oldSpec := base.node.VersionedHelmChart
	if oldSpec == "" || oldSpec != next.node.VersionedHelmChart {
		return false
	}
	return base.Chart == next.Chart && base.ChartVersion == next.ChartVersion
}

// IgnoredChartEdit returns the Chart.yaml of a chart in git that is edited, but that Flux does not package
// again. It returns "" for any other unit.
func IgnoredChartEdit(base, head *Unit) string {
	if !base.IsReleaseOfGitChart() || !head.IsReleaseOfGitChart() || !KeepsPackagedChart(base, head) {
		return ""
	}
	withOldChart := base.node.plannedWith(head.node.definition, func(ref model.Reference) []providedObject {
		if isConfigMapOrSecret(ref) {
			return head.node.find(ref)
		}
		return base.node.find(ref)
	})
	if withOldChart.state.planned.Change == head.node.state.planned.Change {
		return ""
	}

	files := head.node.lastChart().Files()
	if chartFiles := lists.Filter(files, func(name string) bool { return path.Base(name) == discover.ChartFile }); len(chartFiles) > 0 {
		files = chartFiles // An archive has none.
	}
	outermost := slices.MinFunc(files, func(a, b string) int { return len(a) - len(b) })
	return head.node.Graph.Display(outermost)
}
