package crd

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// References between objects have an apiVersion in Cluster API's v1beta1, and an apiGroup in v1beta2.
// This file handles manifests that were moved to v1beta2 without converting their references.

const (
	v1beta1ControlPlaneRef = "spec.machineTemplate.infrastructureRef"
	v1beta2ControlPlaneRef = "spec.machineTemplate.spec.infrastructureRef"
)

var poolReferences = []string{"spec.template.spec.bootstrap.configRef", "spec.template.spec.infrastructureRef"}

var referencePathsByKind = map[string][]string{
	"Cluster":             {"spec.controlPlaneRef", "spec.infrastructureRef"},
	"KubeadmControlPlane": {v1beta2ControlPlaneRef, v1beta1ControlPlaneRef},
	"Machine":             {"spec.bootstrap.configRef", "spec.infrastructureRef"},
	"MachineDeployment":   poolReferences,
	"MachinePool":         poolReferences,
	"MachineSet":          poolReferences,
}

// unconvertedReferences returns the paths of the v1beta1 references in a v1beta2 object, which its CRD refuses.
func unconvertedReferences(o *model.Object) []string {
	if !strings.HasSuffix(o.APIVersion, wellknown.ClusterAPIV1Beta2) {
		return nil
	}
	var out []string
	for _, field := range referencePathsByKind[o.Kind] {
		ref := o.Follow(field)
		switch {
		case !ref.IsMap(): // the object has no such reference
		case field == v1beta1ControlPlaneRef: // the old location, which matters only without the new one
			if !o.Follow(v1beta2ControlPlaneRef).Exists() {
				out = append(out, field)
			}
		case ref.Find("apiVersion").Exists() && !ref.Find("apiGroup").Exists():
			out = append(out, field)
		}
	}
	return out
}

func referenceViolations(o *model.Object) []Violation {
	var out []Violation
	for _, field := range unconvertedReferences(o) {
		message := "v1beta2 requires apiGroup in this reference. Replace apiVersion: GROUP/VERSION with apiGroup: GROUP"
		if field == v1beta1ControlPlaneRef {
			message = "v1beta2 requires " + v1beta2ControlPlaneRef + ", with apiGroup in place of apiVersion"
		}
		out = append(out, Violation{field, message})
	}
	return out
}

// isAboutUnconvertedReference reports whether referenceViolations already explains a fault of the field.
func isAboutUnconvertedReference(o *model.Object, path string) bool {
	return slices.ContainsFunc(unconvertedReferences(o), func(ref string) bool {
		return path == ref+".apiGroup" || ref == v1beta1ControlPlaneRef && model.IsAtOrBelow(v1beta2ControlPlaneRef, path)
	})
}

// oldReferenceLacks reports whether a v1beta1 object has a reference at path, which lacks what v1beta2 calls field.
func oldReferenceLacks(old *model.Object, path, field string) bool {
	if field == "apiGroup" {
		field = "apiVersion"
	}
	ref := old.Follow(path)
	return old.Version() == "v1beta1" && slices.Contains(referencePathsByKind[old.Kind], path) && ref.IsMap() && !ref.Find(field).Exists()
}

// WithCurrentReferences converts the v1beta1 references in a v1beta2 object to the form that a cluster
// stores. It returns the same object if there are none.
func WithCurrentReferences(o *model.Object) *model.Object {
	fields := unconvertedReferences(o)
	if len(fields) == 0 {
		return o
	}
	data, ok := Unstructured(o)
	if !ok {
		return o
	}

	for _, field := range fields {
		var parent map[string]any
		ref := data
		for key := range strings.SplitSeq(field, ".") {
			parent = ref
			ref, _ = ref[key].(map[string]any)
		}

		if apiVersion, ok := ref["apiVersion"].(string); ok {
			ref["apiGroup"] = model.GroupOf(apiVersion)
		}
		delete(ref, "apiVersion")
		delete(ref, "namespace")

		// In v1beta2, this reference has also moved below machineTemplate.spec.
		if field == v1beta1ControlPlaneRef {
			spec, ok := parent["spec"].(map[string]any)
			if !ok {
				spec = map[string]any{}
			}
			spec["infrastructureRef"] = ref
			parent["spec"] = spec
			delete(parent, "infrastructureRef")
		}
	}
	return WithSpec(o, data["spec"])
}
