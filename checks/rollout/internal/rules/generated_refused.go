package rules

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var generatedRefused = Rule{Meta: model.Meta{
	ID: "admission/generated-refused", Severity: model.Error, Assumes: model.AssumesTables, RefusedBy: model.RefusedByController, IfStanding: model.WarnsUnlessWorse,
	Title: "An object that Cluster API generates from the Cluster would be refused",
	Why: "Cluster API generates the control plane and the worker pools from a Cluster and its ClusterClass. The API server accepts this Cluster, but a webhook or the schema of a kubeadm kind refuses one of the generated objects, or a patch of the ClusterClass cannot calculate its value, for example because the Cluster omits a variable. " +
		"Every reconcile of the Cluster's topology then fails, which also blocks all other changes to the Cluster.",
	Fix:    "Correct the value of the refused field. It comes from the Cluster's spec.topology, or from a template or patch of the ClusterClass.",
	Source: "the webhooks of Cluster API " + compare.ClusterAPI + ", run on the generated objects; the providers' source",
	Fails:  sample.Update([]string{sample.Cluster{Replicas: 4}.YAML(), sample.Classes}, []string{sample.Cluster{}.YAML(), sample.Classes}),
	Passes: sample.Update([]string{sample.Cluster{Replicas: 5}.YAML(), sample.Classes}, []string{sample.Cluster{}.YAML(), sample.Classes}),
}, Check: func(change *compare.Change, out *model.Sink) {
	for t := range change.Topologies() {
		if err := compare.BrokenPatch(t); err != nil {
			out.Report(brokenPatchFinding(t, err))
		}
		for p := range t.Pools() {
			for _, r := range p.Refusals() {
				out.Report(generatedRefusal(p, r))
			}
		}
	}
}}

func brokenPatchFinding(t compare.Topology, err error) model.Finding {
	at := t.Cluster.Get("spec", "topology")
	return model.Finding{
		Message: "the API server would accept the Cluster, but Cluster API could not generate its objects from ClusterClass " + t.Class.Name + ": " + err.Error(),
		Object:  t.Cluster.Ref(), Field: at.Path(), Position: t.Cluster.At(at),
		Fix: &model.Fix{Description: "set the variables that the patch reads in the Cluster's spec.topology.variables, or correct the patch; a patch that reads an optional variable needs enabledIf"},
	}
}

func generatedRefusal(p compare.Pool, r engine.Refusal) model.Finding {
	message := "the API server would accept the Cluster, but refuse the object that Cluster API generates for " + p.Title() + ": " + r.Field + ": " + r.Message
	return withAdvice(p.Finding(sourceInCluster(p, r.Field), message), generatedRefusalAdvice(p, r))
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
