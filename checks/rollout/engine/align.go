package engine

import (
	"maps"
	"strings"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	bootstrapadmission "sigs.k8s.io/cluster-api/bootstrap/kubeadm/webhooks/admission"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

// AlignedView is Aligned for a caller that only reads: the results share fields with the inputs.
func AlignedView(old, changed Made) (before, after Object, edited bool) {
	before = old.Object
	after = changed.Object
	poolName, _, _ := unstructured.NestedString(before, "metadata", "name")
	after = withName(after, poolName, "metadata", "name")
	for path, newTemplate := range changed.Templates { // by the path of the reference, such as spec.template.spec.infrastructureRef
		oldPath := path
		if _, found := old.Templates[path]; !found {
			oldPath = pathInOtherAPIVersion(path)
		}
		oldTemplate := old.Templates[oldPath]

		var name string
		before, name = ensureReferenceName(before, oldPath)
		switch kind, _ := newTemplate["kind"].(string); {
		case sameContent(oldTemplate, newTemplate): // the controller keeps the old template
		case strings.HasSuffix(kind, "Template"): // it creates a template with a new name
			name = rotatedName
		default: // it edits the object in place
			edited = true
		}
		after = withName(after, name, referenceNamePath(path)...)
	}
	return before, after, edited
}

// ensureReferenceName makes sure that the reference at path has a name other than rotatedName, and
// returns that name. It keeps the existing one if it can, because renaming copies maps.
func ensureReferenceName(o Object, path string) (_ Object, name string) {
	namePath := referenceNamePath(path)
	name, _, _ = unstructured.NestedString(o, namePath...)
	if name == "" || name == rotatedName {
		return withName(o, originalName, namePath...), originalName
	}
	return o, name
}

func referenceNamePath(path string) []string { return append(strings.Split(path, "."), "name") }

// These names replace the random ones. Only whether two references are equal matters.
const (
	originalName = "made"
	rotatedName  = "rotated"
)

// sameContent reports whether two templates are equivalent, so that the controller keeps the old one.
// The cheapest test comes first.
func sameContent(oldTemplate, newTemplate Object) bool {
	switch {
	case Equal(oldTemplate["spec"], newTemplate["spec"]), equality.Semantic.DeepEqual(oldTemplate["spec"], newTemplate["spec"]):
		return true
	case equality.Semantic.DeepEqual(withWebhookDefaults(oldTemplate)["spec"], withWebhookDefaults(newTemplate)["spec"]):
		return true
	}
	return provider.SameTemplate(oldTemplate, newTemplate)
}

// pathInOtherAPIVersion converts the path of a control plane's machine template between v1beta1 and v1beta2.
func pathInOtherAPIVersion(path string) string {
	if older := strings.Replace(path, "machineTemplate.spec.", "machineTemplate.", 1); older != path {
		return older
	}
	return strings.Replace(path, "machineTemplate.", "machineTemplate.spec.", 1)
}

// withWebhookDefaults returns a template as the controller's dry run would see it: in v1beta2, with the defaults
// that older webhooks wrote.
func withWebhookDefaults(o Object) Object {
	if o["kind"] == "KubeadmConfigTemplate" {
		return withPreviousKubeadmDefaults(o)
	}
	if asV1Beta2, err := ToHub(o); err == nil && isV1Beta1(o) {
		return asV1Beta2
	}
	return o
}

// withPreviousKubeadmDefaults returns a KubeadmConfigTemplate unchanged if it cannot be converted.
func withPreviousKubeadmDefaults(o Object) Object {
	t, err := decodeConfigTemplate(o)
	if err != nil {
		return o
	}

	bootstrapadmission.ApplyPreviousKubeadmConfigDefaults(&t.Spec.Template.Spec)
	if out, err := toUnstructured(t); err == nil {
		return out
	}
	return o
}

// withName returns o with name at path, if the parent field exists. It copies only the maps on the path.
func withName(o Object, name string, path ...string) Object {
	current, found, _ := unstructured.NestedFieldNoCopy(o, path...)
	hasName := found && current == name
	if o == nil || hasName {
		return o
	}

	var value any = name
	if len(path) > 1 {
		child, ok := o[path[0]].(Object)
		if !ok {
			return o
		}
		value = withName(child, name, path[1:]...)
	}

	o = maps.Clone(o)
	o[path[0]] = value
	return o
}
