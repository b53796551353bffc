package apiserver

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/crd"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// SelectSavedCRDs returns the user's CRDs that apply to this management cluster, the best first. It also
// names the kinds that it leaves without one.
//
// A file may have been saved from prod, which serves only v1beta1, while the base of dev already has
// v1beta2 objects. For dev, that file comes after the others, and does not judge edits in v1beta2.
func (c Change) SelectSavedCRDs(saved []*model.Object) (selected []*model.Object, kindsLeftOut []string) {
	if c.Base == nil {
		return saved, nil
	}

	var foreign, unusable []*model.Object
	for _, file := range lists.GroupBy(saved, func(d *model.Object) string { return d.Origin.File }) {
		missingVersions := lists.Distinct(lists.FlatMap(file, c.unservedVersionsInBase))
		for _, definition := range file {
			switch {
			case len(missingVersions) == 0:
				selected = append(selected, definition)
			case c.editsUnservedObject(definition, missingVersions):
				unusable = append(unusable, definition)
			default:
				foreign = append(foreign, definition)
			}
		}
	}

	selected = append(selected, foreign...)
	catalog := crd.NewCatalog(selected)
	return selected, lists.FilterMap(unusable, func(d *model.Object) (string, bool) {
		kind := crd.DefinedKind(d)
		return kind.Kind, !catalog.Has(kind)
	})
}

// unservedVersionsInBase lists the API versions that the base uses although a CRD does not serve them.
// The core kinds of Cluster API share their versions, unlike the kinds of different providers in one group.
func (c Change) unservedVersionsInBase(definition *model.Object) []string {
	defined := crd.DefinedKind(definition)
	var used []string
	for _, gk := range lists.Filter(c.Base.Kinds(), crd.AffectsMachines) {
		bothAreCore := gk.Group == wellknown.ClusterAPIGroup && defined.Group == gk.Group
		if gk == defined || bothAreCore {
			used = append(used, lists.Map(c.Base.List(gk, ""), (*model.Object).Version)...)
		}
	}
	return lists.Filter(lists.Distinct(used), func(version string) bool { return !serves(definition, version) })
}

// editsUnservedObject reports whether the change adds or edits an object of the CRD in one of the versions,
// and the CRD does not serve that version.
func (c Change) editsUnservedObject(definition *model.Object, versions []string) bool {
	return slices.ContainsFunc(c.Desired.List(crd.DefinedKind(definition), ""), func(o *model.Object) bool {
		if !slices.Contains(versions, o.Version()) || serves(definition, o.Version()) {
			return false
		}
		old := c.Base.Find(o.Reference())
		return old == nil || old.APIVersion != o.APIVersion || !crd.Equal(old.Find("spec"), o.Find("spec"))
	})
}

func serves(definition *model.Object, version string) bool {
	return slices.ContainsFunc(definition.Find("spec", "versions").Items(), func(v model.Value) bool {
		isServed, isSet := poolspec.Bool(v.Find("served"))
		return v.Find("name").Text() == version && (isServed || !isSet)
	})
}
