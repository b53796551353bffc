package compare

import (
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
)

// admitGenerated runs admission on the objects that a topology generates for the pool before and after
// the change, and records the refusals in p.
func (p *pool) admitGenerated(before, after engine.Made) {
	var old engine.Object
	desired := after.Object
	if p.isControlPlaneEntry() && !p.topology.hasControlPlaneTemplate() {
		// The template is unknown, so only the new replicas can be checked, on the observed control plane.
		if p.observed == nil {
			return
		}
		old = p.topology.assessment.oldStore.data(p.observed)
		desired = runtime.DeepCopyJSON(old)
		if replicas, found, _ := unstructured.NestedFieldNoCopy(after.Object, "spec", "replicas"); found {
			_ = unstructured.SetNestedField(desired, replicas, "spec", "replicas")
		}
	} else if before.Object != nil {
		// Align the names of both objects, and give the old one the new version. The controller
		// upgrades in valid steps, so the webhook must not refuse a jump over several minors.
		old, desired, _ = engine.AlignedView(before, after)
		for _, path := range [][]string{{"spec", "version"}, {"spec", "template", "spec", "version"}} {
			oldVersion, hadVersion, _ := unstructured.NestedString(old, path...)
			version, found, _ := unstructured.NestedString(desired, path...)
			unchanged := hadVersion && version == oldVersion
			if found && !unchanged {
				old = runtime.DeepCopyJSON(old)
				_ = unstructured.SetNestedField(old, version, path...)
			}
		}
	}

	refused, err := newRefusals(webhookOf(p.Kind), old, desired)
	if err != nil {
		return // the comparison reports this error
	}

	// The webhook treats a kubeadmConfigSpec with only empty maps as removed, and refuses that. API
	// servers reject such empty maps, so the real object must have more, and the refusal is dropped.
	_, hasConfig, _ := unstructured.NestedFieldNoCopy(after.Object, "spec", "kubeadmConfigSpec")
	p.refusals = slices.DeleteFunc(refused, func(r engine.Refusal) bool { return hasConfig && r.Field == "spec.kubeadmConfigSpec" })
	p.refusals = append(p.refusals, p.providerRefusals(before, after)...)
}

// hasControlPlaneTemplate reports whether the old and the new class both have their control plane's template.
func (t *topology) hasControlPlaneTemplate() bool {
	for _, v := range []*topologySide{&t.before, &t.after} {
		if v.cluster == nil {
			continue
		}
		if b := v.blueprint; !b.isReadable() || slices.Contains(b.Missing, b.ControlPlane()) {
			return false
		}
	}
	return true
}
