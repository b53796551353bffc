package compare

import (
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/crd"
)

// admitGenerated returns why admission would refuse the topology controller's write of a pool. The
// Cluster itself may be accepted: it can ask for four control plane replicas, for example, which only the
// webhook of the generated KubeadmControlPlane refuses. before and after are what the topology generates for the
// pool without and with the change.
func (p *pool) admitGenerated(before, after engine.Made) []engine.Refusal {
	var old, desired engine.Object
	switch {
	case p.isControlPlaneEntry() && !p.topology.hasControlPlaneTemplate():
		// The template is unknown, so only the new replicas can be checked, on the existing control plane.
		existing, base := p.observed, p.topology.assessment.oldStore
		if existing == nil {
			return nil
		}
		old = base.data(existing)
		desired = withReplicasOf(old, after.Object)
	case before.Object == nil: // the pool is created
		desired = after.Object
	default:
		// Generated names are random. Both versions get the same ones, so that they do not look like edits.
		old, desired, _ = engine.AlignedView(before, after)
		// The controller upgrades in valid steps, so the webhook must not refuse a jump over several minors.
		old = withVersionOf(old, desired)
	}

	refusals, err := newRefusals(webhookOf(p.Kind), old, desired)
	if err != nil {
		return nil // the comparison reports this error
	}

	// If the generated kubeadmConfigSpec has only empty maps, the webhook takes it for removed, and refuses that.
	// This cannot happen in a real cluster, whose API server does not accept such empty maps.
	_, hasConfig, _ := unstructured.NestedFieldNoCopy(after.Object, "spec", "kubeadmConfigSpec")
	refusals = slices.DeleteFunc(refusals, func(r engine.Refusal) bool { return hasConfig && r.Field == "spec.kubeadmConfigSpec" })
	refusals = append(refusals, newlyBrokenRules(before.Object, after.Object)...)
	for _, path := range slices.Sorted(maps.Keys(after.Templates)) {
		refusals = append(refusals, newlyBrokenRules(before.Templates[path], after.Templates[path])...)
	}
	for _, violation := range p.topology.schemaRefusals(before, after) {
		if !slices.ContainsFunc(refusals, func(r engine.Refusal) bool { return r.Field == violation.Field }) {
			refusals = append(refusals, violation)
		}
	}
	return refusals
}

// newlyBrokenRules applies the CRD's validation rules. A patch may append an argument that the template already has.
func newlyBrokenRules(old, desired engine.Object) []engine.Refusal {
	var out []engine.Refusal
	for _, v := range crd.BrokenRules(desired) {
		if !slices.Contains(crd.BrokenRules(old), v) {
			out = append(out, engine.Refusal{Field: v.Field, Message: v.Message})
		}
	}
	return out
}

// withReplicasOf returns a copy of o with the replicas of source, if source has that field.
func withReplicasOf(o, source engine.Object) engine.Object {
	o = runtime.DeepCopyJSON(o)
	if replicas, found, _ := unstructured.NestedFieldNoCopy(source, "spec", "replicas"); found {
		_ = unstructured.SetNestedField(o, replicas, "spec", "replicas")
	}
	return o
}

// withVersionOf returns o with the Kubernetes version of source. It copies o if the versions differ.
func withVersionOf(o, source engine.Object) engine.Object {
	for _, path := range [][]string{{"spec", "version"}, {"spec", "template", "spec", "version"}} {
		oldVersion, hadVersion, _ := unstructured.NestedString(o, path...)
		version, found, _ := unstructured.NestedString(source, path...)
		same := hadVersion && version == oldVersion
		if found && !same {
			o = runtime.DeepCopyJSON(o)
			_ = unstructured.SetNestedField(o, version, path...)
		}
	}
	return o
}

// hasControlPlaneTemplate reports whether the old and the new class both have their control plane's template.
func (t *topology) hasControlPlaneTemplate() bool {
	for _, state := range []*topologyState{&t.before, &t.after} {
		if state.cluster == nil {
			continue
		}
		if class := state.blueprint; !class.isReadable() || slices.Contains(class.Missing, class.ControlPlane()) {
			return false
		}
	}
	return true
}

// usesRefusedTemplate reports whether admission refuses the edit of a template that a pool is generated from.
func (t *topology) usesRefusedTemplate(generated engine.Made) bool {
	return slices.ContainsFunc(t.assessment.refusals, func(r Refusal) bool { return t.usesClassTemplate(generated, r.Object) })
}

func (t *topology) usesClassTemplate(generated engine.Made, template *model.Object) bool {
	inClass := t.after.hasClass() && slices.Contains(t.after.blueprint.classAndTemplates, template)
	return inClass && generatedFrom(generated, template)
}

func generatedFrom(generated engine.Made, template *model.Object) bool {
	return generated.From(schema.GroupKind(template.GroupKind()), template.Name)
}
