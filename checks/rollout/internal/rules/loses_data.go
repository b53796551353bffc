package rules

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

var losesData = Rule{Meta: model.Meta{
	ID: "rollout/loses-data", Severity: model.Warning, NeedsBase: true,
	Title: "Replacing the control plane's machine loses the cluster's data",
	Why: "With --single, k0s keeps the cluster's data on its only controller, and no other controller can join it. " +
		"The provider still replaces that machine if you edit k0sConfigSpec or refer to another machine template, even with updateStrategy: InPlace. " +
		"The new machine then starts with an empty cluster. The rule does not report a control plane whose data is in an external etcd, MySQL or PostgreSQL, or a rollout that only an upgrade of the provider causes.",
	Fix:    "Undo the edit, or back up the cluster first and plan to restore it. A new version alone keeps the machine if updateStrategy is InPlace.",
	Source: "k0smotron: updating control plane nodes, and pull request 667",
	Fails:  sample.Update(exampleSingleController("v1.32.1", "[--single, --debug]"), exampleSingleController("v1.32.1", "[--single]")),
	Passes: sample.Update(exampleSingleController("v1.32.2", "[--single]"), exampleSingleController("v1.32.1", "[--single]")),
}, Check: eachPool(func(_ *compare.Change, p compare.Pool, out *model.Sink) {
	if p.Rolls != compare.Yes || p.How != compare.Replace {
		return
	}
	// The old settings decide, because they say where the data is now.
	owner := p.Before().Owner
	description, described := provider.Lookup(owner.Group, owner.Kind)
	if !described || len(description.DataLossChecks) == 0 {
		return
	}
	if reason := description.DataLoss(provider.Object{"spec": owner.Field("spec")}); reason != "" {
		f := p.Finding(p.Entry(), "replacing the machine of "+p.Title()+" would lose the cluster's data: "+reason)
		out.Report(withAdvice(f, "undo the edit, or back up the cluster first and plan to restore it on the new machine"))
	}
})}

func exampleSingleController(version, args string) []string {
	cluster := model.ExampleObject(wellknown.ClusterAPIV1Beta2, "Cluster", "edge", `spec:
  controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: K0sControlPlane, name: edge}
`)
	controlPlane := model.ExampleObject(wellknown.ControlPlaneV1Beta2, "K0sControlPlane", "edge", `spec:
  replicas: 1
  version: `+version+`+k0s.0
  k0sConfigSpec:
    args: `+args+"\n")
	return []string{cluster, controlPlane}
}
