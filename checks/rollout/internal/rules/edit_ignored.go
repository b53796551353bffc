package rules

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

var editIgnored = Rule{Meta: model.Meta{
	ID: "rollout/edit-ignored", Severity: model.Info, NeedsBase: true,
	Title: "An edit is accepted, but does not reach the existing nodes",
	Why: "The infrastructure provider reads some fields of a MachinePool's infrastructure object only when it creates the pool or an instance. " +
		"If you edit such a field, no instance is replaced, so the manifest shows an instance type or a disk that the nodes do not have. " +
		"Likewise, a machine gets the Secrets and ConfigMaps of its bootstrap configuration only when it is created, except in an EKS node group with a launch template.",
	Fix:    "Create a new pool with the new setting, and remove the old pool when the new nodes are ready. For some fields, you can instead combine the edit with another edit that replaces the instances, such as a new image.",
	Source: "the controllers of Cluster API's providers; see docs/providers.md",
	Fails:  sample.Update([]string{exampleSizedNodeGroup("m6i.2xlarge", "6")}, []string{exampleSizedNodeGroup("m6i.large", "6")}),
	Passes: sample.Update([]string{exampleSizedNodeGroup("m6i.large", "9")}, []string{exampleSizedNodeGroup("m6i.large", "6")}),
}, Check: func(change *compare.Change, out *model.Sink) {
	for p := range change.Pools() {
		edits, infrastructure := p.IgnoredEdits()
		for _, group := range lists.GroupBy(edits, func(e provider.IgnoredEdit) string { return e.Note }) {
			out.Report(ignoredEditFinding(p, infrastructure, group))
		}
	}
	reportEditedContent(change, out)
}}

// ignoredEditFinding reports edits that are ignored for the same reason. infrastructure is nil if a
// topology generates it.
func ignoredEditFinding(p compare.Pool, infrastructure *model.Object, edits []provider.IgnoredEdit) model.Finding {
	first := edits[0]
	fields := lists.Map(edits, func(e provider.IgnoredEdit) string { return e.Path })
	message := "the nodes of " + p.Title() + " would not get the new value of " + lists.JoinAtMost(fields, 3) + ": " + first.Note

	f := p.Finding(p.Entry(), message)
	if infrastructure != nil {
		f.Object = infrastructure.Ref()
		f.Field = first.Path
		f.Position = infrastructure.At(infrastructure.Follow(first.Path))
	}

	f.Fix = &model.Fix{Description: "create a new pool with this setting, and remove the old pool when the new nodes are ready"}
	if first.Until == provider.NextRollout {
		f.Fix.Description = "combine this edit with another edit that replaces the instances, such as a new image"
	}
	return f
}

func exampleSizedNodeGroup(instanceType, maxSize string) string {
	pool := model.ExampleObject(wellknown.ClusterAPIV1Beta2, "MachinePool", "prod-mp-0", `spec:
  clusterName: prod
  replicas: 3
  template:
    spec:
      clusterName: prod
      bootstrap: {dataSecretName: ""}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSManagedMachinePool, name: prod-mp-0}
`)
	nodeGroup := model.ExampleObject(wellknown.InfrastructureV1Beta2, "AWSManagedMachinePool", "prod-mp-0",
		"spec:\n  instanceType: "+instanceType+"\n  scaling: {minSize: 2, maxSize: "+maxSize+"}\n")
	return strings.Join([]string{pool, nodeGroup}, "---\n")
}
