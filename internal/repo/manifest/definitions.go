package manifest

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// XRD is the kind from which Crossplane creates CRDs. Deleting an XRD deletes its CRDs.
var XRD = model.GroupKind{Group: "apiextensions.crossplane.io", Kind: "CompositeResourceDefinition"}

// DefinesKinds reports whether objects of a kind define other kinds.
func DefinesKinds(gk model.GroupKind) bool { return gk == model.CRDKind || gk == XRD }

// DefinedGroup returns the API group of the kinds that a CRD or XRD defines.
func DefinedGroup(definition *model.Object) string {
	if group := definition.Find("spec", "group").Text(); group != "" {
		return group
	}
	_, group, _ := strings.Cut(definition.Name, ".")
	return group
}

// Defines reports whether a CRD or XRD defines the kind. Most CRDs are read without their spec, and are
// then matched by their name, which is PLURAL.GROUP.
func Defines(definition *model.Object, gk model.GroupKind) bool {
	if gk.Group != DefinedGroup(definition) {
		return false
	}

	spec := definition.Find("spec")
	if kind := spec.Find("names", "kind").Text(); kind != "" {
		return gk.Kind == kind || gk.Kind == spec.Find("claimNames", "kind").Text()
	}

	plural, _, _ := strings.Cut(definition.Name, ".")
	singular := strings.ToLower(gk.Kind)
	return slices.Contains([]string{singular, singular + "s", singular + "es", strings.TrimSuffix(singular, "y") + "ies"}, plural)
}
