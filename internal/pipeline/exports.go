package pipeline

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/ownership"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// An export is an object that was saved from a cluster. Load does not render an exported HelmRelease or
// Application, because a dump already has the objects that it delivers. But users also do this:
//
//	kubectl get helmrelease shop -o yaml > shop.yaml
//	vi shop.yaml
//	kubectl rollout-pin check -f shop.yaml --base live
//
// Only the base shows that the export was edited, so this file renders it once both sides are known.
// Until then, the objects of such a file are in Side.Plain, which is nil for a side that was rendered.

// UnrenderedExports lists the exported Flux and Argo CD objects that Load did not render.
func UnrenderedExports(s *Side) []*model.Object {
	if s.renderExports == nil {
		return nil
	}
	return unitDefinitions(s.Plain)
}

// ExportsWithInputs lists the objects that RenderEditedExports compares with the base: the unrendered exports,
// and those of their sources and values that the side has. It leaves out Secrets, which are never read.
func ExportsWithInputs(s *Side) []*model.Object {
	exports := UnrenderedExports(s)
	inputs := lists.FilterMap(lists.FlatMap(exports, sourcesAndValues), func(ref model.Reference) (*model.Object, bool) {
		o, found := s.Plain.Get(ref.GroupKind, ref.Namespace, ref.Name)
		return o, found && ref.GroupKind != manifest.Secret
	})
	return append(exports, inputs...)
}

// RenderEditedExports returns the two sides, with the exports that the head edits rendered like
// manifests. The base may be nil.
func RenderEditedExports(head, base *Side) (newHead, newBase *Side, err error) {
	if base == nil {
		return head, nil, nil
	}
	edited := editedExports(head, base)
	if len(edited) == 0 {
		return head, base, nil
	}
	if head, err = head.renderExports(edited); err != nil {
		return nil, nil, err
	}

	// The rendered pools need old ones to compare with. If the base has only the exports, render it too.
	if len(UnrenderedExports(base)) > 0 && !hasPoolsFromCluster(base.Plain) {
		base, err = base.renderExports(edited)
	}
	return head, base, err
}

// exportSet has the names of exported Flux and Argo CD objects.
type exportSet map[model.Reference]bool

// editedExports picks the exports of the head that must be rendered: those whose spec, source or values
// differ from the base, and those that the base has nothing to compare with.
func editedExports(head, base *Side) exportSet {
	exports := UnrenderedExports(head)
	if len(exports) == 0 {
		return nil
	}

	before := base.Snapshot()
	isDump := hasPoolsFromCluster(head.Plain)
	differs := func(ref model.Reference) bool {
		old, inBase := before.Get(ref.GroupKind, ref.Namespace, ref.Name)
		now, inHead := head.Plain.Get(ref.GroupKind, ref.Namespace, ref.Name)
		return inBase && inHead && editableContent(old) != editableContent(now)
	}

	edited := exportSet{}
	for _, o := range exports {
		_, inBase := before.Get(o.GroupKind(), o.Namespace, o.Name)
		isEdited := differs(o.Reference()) || slices.ContainsFunc(sourcesAndValues(o), differs)
		// Without an unrendered export in the base, an edit shows only in the pools. The head must be
		// rendered to get those, unless it is a dump that has them.
		baseHasExport := inBase && base.Plain != nil
		poolsAreNeeded := !baseHasExport && !isDump
		if isEdited || poolsAreNeeded {
			edited[o.Reference()] = true
		}
	}
	return edited
}

func editableContent(o *model.Object) string {
	return manifest.Canonical(o.Value, "apiVersion", "metadata", "status", "operation") // Argo CD sets operation during a sync.
}

// sourcesAndValues lists the objects from which a HelmRelease or Kustomization is rendered.
func sourcesAndValues(o *model.Object) []model.Reference {
	var out []model.Reference
	add := func(group string, refs ...model.Value) {
		for _, ref := range lists.Filter(refs, model.Value.Exists) {
			kind := model.GroupKind{Group: group, Kind: ref.Find("kind").Text()}
			out = append(out, model.Reference{GroupKind: kind, Namespace: cmp.Or(ref.Find("namespace").Text(), o.Namespace), Name: ref.Find("name").Text()})
		}
	}
	spec := o.Find("spec")
	add(wellknown.FluxSourceGroup, spec.Find("sourceRef"), spec.Find("chartRef"), spec.Find("chart", "spec", "sourceRef"))
	add("", slices.Concat(spec.Find("valuesFrom").Items(), spec.Find("postBuild", "substituteFrom").Items())...)
	return out
}

func hasPoolsFromCluster(s *model.Snapshot) bool {
	return slices.ContainsFunc(s.All(), func(o *model.Object) bool { return kinds.OwnsMachines(o.GroupKind()) && o.IsExport() })
}

// withoutOtherExports drops the units of the exports that are not in the set. It also drops the saved
// copy of each object that a remaining unit renders, which would look like a second definition.
func (set exportSet) withoutOtherExports(units []*render.Unit) []*render.Unit {
	units = slices.DeleteFunc(units, set.belongsToOtherExport)

	// A unit's Definition is its Flux or Argo CD object. The saved files themselves are units without one.
	isSelectedRelease := func(u *render.Unit) bool { return u.Definition != nil && u.Selected }
	isFiles := func(u *render.Unit) bool { return u.Definition == nil }

	rendered := map[model.Reference]bool{}
	for _, u := range lists.Filter(units, isSelectedRelease) {
		for _, o := range u.Objects {
			rendered[o.Reference()] = true
		}
	}
	for _, u := range lists.Filter(units, isFiles) {
		u.Objects = slices.DeleteFunc(u.Objects, func(o *render.Object) bool {
			return ownership.IsFromCluster(o.Object) && rendered[o.Reference()]
		})
	}
	return units
}

// belongsToOtherExport reports whether the nearest export at or above a unit is outside the set.
func (set exportSet) belongsToOtherExport(u *render.Unit) bool {
	for ; u != nil; u = u.Parent {
		if u.Definition != nil && ownership.IsFromCluster(u.Definition.Object) {
			return !set[u.Definition.Reference()]
		}
	}
	return false
}
