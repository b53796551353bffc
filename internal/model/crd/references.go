package crd

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// In Cluster API's v1beta2, references name an apiGroup where those of v1beta1 name an
// apiVersion. This file is about manifests that change their own apiVersion and keep the rest.

const (
	oldPlaneReference = "spec.machineTemplate.infrastructureRef"
	planeReference    = "spec.machineTemplate.spec.infrastructureRef"
)

var poolReferences = []string{"spec.template.spec.bootstrap.configRef", "spec.template.spec.infrastructureRef"}

// references lists them by kind.
var references = map[string][]string{
	"Cluster":             {"spec.controlPlaneRef", "spec.infrastructureRef"},
	"KubeadmControlPlane": {planeReference, oldPlaneReference},
	"Machine":             {"spec.bootstrap.configRef", "spec.infrastructureRef"},
	"MachineDeployment":   poolReferences,
	"MachinePool":         poolReferences,
	"MachineSet":          poolReferences,
}

// oldReferences finds the references of a v1beta2 object that its CRD refuses for their form.
func oldReferences(o *model.Object) []string {
	if !strings.HasSuffix(o.APIVersion, "cluster.x-k8s.io/v1beta2") {
		return nil
	}
	var out []string
	for _, field := range references[o.Kind] {
		ref := o.Follow(field)
		switch {
		case !ref.IsMap():
		case field == oldPlaneReference:
			if !o.Follow(planeReference).Exists() {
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
	for _, field := range oldReferences(o) {
		message := "v1beta2 requires apiGroup: write it in place of apiVersion, without the version"
		if field == oldPlaneReference {
			message = "v1beta2 requires " + planeReference + ", with apiGroup in place of apiVersion"
		}
		out = append(out, Violation{field, message})
	}
	return out
}

// WithCurrentReferences gives the references of v1beta1 in a v1beta2 object the form that a
// cluster stores. It returns the object itself if it has none.
func WithCurrentReferences(o *model.Object) *model.Object {
	fields := oldReferences(o)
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
		if field == oldPlaneReference {
			spec, ok := parent["spec"].(map[string]any)
			if !ok {
				spec = map[string]any{}
			}
			spec["infrastructureRef"], parent["spec"] = ref, spec
			delete(parent, "infrastructureRef")
		}
	}
	return WithSpec(o, data["spec"])
}
