package rules

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var generatedRefused = Rule{Meta: model.Meta{
	ID: "admission/generated-refused", Severity: model.Error,
	Title:  "Admission refuses an object that the topology generates",
	Why:    "The Cluster is accepted, but the webhooks refuse the control plane or pool generated from it. Every reconcile then fails, which also blocks all other changes to the Cluster.",
	Fix:    "Correct the field of the Cluster, or the template or patch of its class.",
	Source: "the webhooks of Cluster API " + compare.ClusterAPI + ", run on the generated objects; the providers' source",
	Fails:  sample.Update([]string{sample.Cluster{Replicas: 4}.YAML(), sample.Classes}, []string{sample.Cluster{}.YAML(), sample.Classes}),
	Passes: sample.Update([]string{sample.Cluster{Replicas: 5}.YAML(), sample.Classes}, []string{sample.Cluster{}.YAML(), sample.Classes}),
}, Check: func(change *compare.Change, out *model.Sink) {
	for t := range change.Topologies() {
		for p := range t.Pools() {
			for _, r := range p.Refusals() {
				out.Report(generatedRefusal(p, r))
			}
		}
	}
}}

func generatedRefusal(p compare.Pool, r engine.Refusal) model.Finding {
	message := "the Cluster is accepted, but " + p.Title() + " generated from it is refused: " + r.Field + ": " + r.Message
	return p.Finding(sourceInCluster(p, r.Field), message)
}

// sourceInCluster returns the Cluster's field that a generated field comes from, or else the pool's
// topology entry.
func sourceInCluster(p compare.Pool, field string) model.Value {
	sources := map[string]model.Value{
		"spec.replicas": p.Entry().Get("replicas"), "spec.version": p.Object.Get("spec", "topology", "version"),
		"spec.template.spec.version": p.Object.Get("spec", "topology", "version"), "metadata.name": p.Object.Get("metadata", "name"),
	}
	if v := sources[field]; v.Present() {
		return v
	}
	if p.Entry().Present() {
		return p.Entry()
	}
	return p.Object.Get("spec", "topology")
}
