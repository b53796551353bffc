package rollout

import (
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
)

// generatedRefused reports Clusters that admission takes and whose topology then
// fails.
var generatedRefused = Rule{Meta: checks.Meta{
	ID: "admission/generated-refused", Severity: checks.Error,
	Title:  "Admission refuses an object that the topology generates",
	Why:    "The Cluster is accepted, but the webhooks refuse the control plane or pool generated from it. Every reconcile then fails, which also blocks all other changes to the Cluster.",
	Fix:    "Correct the field of the Cluster, or the template or patch of its class.",
	Source: "the webhooks of Cluster API " + ClusterAPI + ", run on the generated objects; the providers' source",
	Fails:  update([]string{cluster{replicas: 4}.yaml(), classes}, []string{cluster{}.yaml(), classes}),
	Passes: update([]string{cluster{replicas: 5}.yaml(), classes}, []string{cluster{}.yaml(), classes}),
}, Check: func(m *model, out *checks.Sink) {
	for _, t := range m.topologies {
		for _, p := range t.pools {
			for _, r := range p.refused {
				out.Report(p.generatedRefusal(r))
			}
		}
	}
}}

func (p *pool) generatedRefusal(r engine.Refusal) checks.Finding {
	v := p.origin(r.Field)
	return checks.Finding{
		Message: "the Cluster is accepted, but " + p.title() + " generated from it is refused: " + r.Field + ": " + r.Message,
		Object:  p.new.Ref(), Subject: p.Subject(), Field: v.Path(), Position: p.new.At(v), Order: p.order,
	}
}

// origin is the place in the Cluster that a field of a generated object comes
// from, as far as it comes from there.
func (p *pool) origin(field string) checks.Value {
	steps := map[string]checks.Value{
		"spec.replicas": p.entry.Get("replicas"), "spec.version": p.new.Get("spec", "topology", "version"),
		"spec.template.spec.version": p.new.Get("spec", "topology", "version"), "metadata.name": p.new.Get("metadata", "name"),
	}
	if v := steps[field]; v.Present() {
		return v
	}
	if p.entry.Present() {
		return p.entry
	}
	return p.new.Get("spec", "topology")
}

// admit asks admission about what the topology makes of the pool. The version of
// the old object is taken to be the new one: it goes there step by step.
func (p *pool) admit(before, after engine.Made) {
	var old engine.Object
	made := after.Object
	if p.Pool == "" && !p.topology.knowsPlane() {
		if p.seen == nil {
			return
		}
		old = p.topology.model.before.data(p.seen)
		made = runtime.DeepCopyJSON(old)
		if replicas, found, _ := unstructured.NestedFieldNoCopy(after.Object, "spec", "replicas"); found {
			_ = unstructured.SetNestedField(made, replicas, "spec", "replicas")
		}
	} else if before.Object != nil {
		old, made, _ = engine.AlignedView(before, after)
		for _, path := range [][]string{{"spec", "version"}, {"spec", "template", "spec", "version"}} {
			was, had, _ := unstructured.NestedString(old, path...)
			if version, found, _ := unstructured.NestedString(made, path...); found && (!had || version != was) {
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
	return !slices.ContainsFunc([]*view{&t.before, &t.after}, func(v *view) bool {
		return v.cluster != nil && (v.blueprint == nil || v.blueprint.Blueprint == nil || slices.Contains(v.blueprint.Missing, v.blueprint.ControlPlane()))
	})
}
