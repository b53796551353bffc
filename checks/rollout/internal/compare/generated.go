package compare

import (
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
)

// admit asks admission about what the topology makes of the pool. The version of
// the old object is taken to be the new one: it goes there step by step.
func (p *pool) admit(before, after engine.Made) {
	var old engine.Object
	made := after.Object
	if p.Pool == "" && !p.topology.knowsPlane() {
		if p.seen == nil {
			return
		}
		old = p.topology.assessment.before.data(p.seen)
		made = runtime.DeepCopyJSON(old)
		if replicas, found, _ := unstructured.NestedFieldNoCopy(after.Object, "spec", "replicas"); found {
			_ = unstructured.SetNestedField(made, replicas, "spec", "replicas")
		}
	} else if before.Object != nil {
		old, made, _ = engine.AlignedView(before, after)
		for _, path := range [][]string{{"spec", "version"}, {"spec", "template", "spec", "version"}} {
			was, had, _ := unstructured.NestedString(old, path...)
			version, found, _ := unstructured.NestedString(made, path...)
			stays := had && version == was
			if found && !stays {
				old = runtime.DeepCopyJSON(old)
				_ = unstructured.SetNestedField(old, version, path...)
			}
		}
	}

	refused, err := news(webhookOf(p.Kind), old, made)
	if err != nil {
		return // the comparison says so
	}

	// The configuration cannot be taken away as a whole. One that is written and holds
	// empty maps alone is none to the webhook, but stands for more: API servers refuse
	// empty maps there, so that no cluster has it like this.
	_, written, _ := unstructured.NestedFieldNoCopy(after.Object, "spec", "kubeadmConfigSpec")
	p.refused = slices.DeleteFunc(refused, func(r engine.Refusal) bool { return written && r.Field == "spec.kubeadmConfigSpec" })
	p.refused = append(p.refused, p.providerRefusals(before, after)...)
}

// knowsPlane reports whether the template of the control plane was found on both
// sides that exist.
func (t *topology) knowsPlane() bool {
	for _, v := range []*view{&t.before, &t.after} {
		if v.cluster == nil {
			continue
		}
		if b := v.blueprint; !b.readable() || slices.Contains(b.Missing, b.ControlPlane()) {
			return false
		}
	}
	return true
}
