package engine

import (
	"maps"
	"strings"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	bootstrapadmission "sigs.k8s.io/cluster-api/bootstrap/kubeadm/webhooks/admission"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

// Aligned gives two objects that were made for one place in a form in which they
// can be compared: under one name, and with references that differ exactly where
// the content of the templates does. The controller keeps a template whose spec
// stays, whatever its class calls it. Edited tells whether an object that is no
// template, as those of MachinePools, gets other content under its name.
func Aligned(old, changed Made) (before, after Object, edited bool) {
	before, after, edited = AlignedView(old, changed)
	return runtime.DeepCopyJSON(before), runtime.DeepCopyJSON(after), edited
}

// AlignedView is Aligned for a caller that only reads: the results share fields with the inputs.
func AlignedView(old, changed Made) (before, after Object, edited bool) {
	before = old.Object
	after = changed.Object
	name, _, _ := unstructured.NestedString(before, "metadata", "name")
	after = renamed(after, name, "metadata", "name")
	for path, is := range changed.Templates {
		fields := append(strings.Split(path, "."), "name")
		was, alike := old.Templates[path]
		if !alike {
			path = moved(path)
			was = old.Templates[path]
		}

		// The old name stays if it can, since each renaming copies the maps on its path.
		oldFields := append(strings.Split(path, "."), "name")
		name, _, _ := unstructured.NestedString(before, oldFields...)
		if name == "" || name == rotated {
			name = "made"
			before = renamed(before, name, oldFields...)
		}

		switch kind, _ := is["kind"].(string); {
		case sameContent(was, is):
		case strings.HasSuffix(kind, "Template"):
			name = rotated
		default:
			edited = true
		}
		after = renamed(after, name, fields...)
	}
	return before, after, edited
}

// rotated is the name of a template whose content changes.
const rotated = "rotated"

// sameContent reports whether the controller keeps a template. The cheapest test comes first.
func sameContent(was, is Object) bool {
	switch {
	case Equal(was["spec"], is["spec"]), equality.Semantic.DeepEqual(was["spec"], is["spec"]):
		return true
	case equality.Semantic.DeepEqual(asDryRun(was)["spec"], asDryRun(is)["spec"]):
		return true
	}
	return provider.SameTemplate(was, is)
}

// moved is where control planes of the other API version name the template of their machines.
func moved(path string) string {
	if older := strings.Replace(path, "machineTemplate.spec.", "machineTemplate.", 1); older != path {
		return older
	}
	return strings.Replace(path, "machineTemplate.", "machineTemplate.spec.", 1)
}

// asDryRun is a template as API servers answer the dry run by which the controller
// compares: in one version, and with the defaults that webhooks once wrote into it.
func asDryRun(o Object) Object {
	if o["kind"] != "KubeadmConfigTemplate" {
		if converted, err := ToHub(o); err == nil && isOld(o) {
			return converted
		}
		return o
	}

	t, err := readConfigTemplate(o)
	if err != nil {
		return o
	}

	bootstrapadmission.ApplyPreviousKubeadmConfigDefaults(&t.Spec.Template.Spec)
	if out, err := plain(t); err == nil {
		return out
	}
	return o
}

// renamed sets a field if its parent exists, and copies only the maps on the way to it.
func renamed(o Object, name string, path ...string) Object {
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
		value = renamed(child, name, path[1:]...)
	}

	o = maps.Clone(o)
	o[path[0]] = value
	return o
}
