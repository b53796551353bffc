package rules

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var mayBeRefused = Rule{Meta: model.Meta{
	ID: "admission/may-be-refused", Severity: model.Warning, NeedsBase: true,
	Title: "The provider may refuse the edit",
	Why: "Whether a provider's webhook accepts an edit can depend on something that manifests do not show: a generated name, a value that the provider's controller has stored, the object's status, or the provider's release. " +
		"For example, you can add `roleName` to an EKS node group only if it names the role that the provider has already chosen. If the webhook refuses the edit, the sync fails after the merge.",
	Fix:    "Ask the provider's webhook before you merge, by running `check` with --server-dry-run. If that reports no refusal, the webhook accepts the edit.",
	Source: "the sources of the providers; see docs/providers.md",
	Fails:  sample.Update([]string{exampleNodeGroupWith("roleName: prod-nodes")}, []string{exampleNodeGroupWith("")}),
	Passes: sample.Update([]string{exampleNodeGroupWith("labels: {team: shop}")}, []string{exampleNodeGroupWith("")}),
}, Check: func(change *compare.Change, out *model.Sink) {
	for _, r := range change.PossibleRefusals() {
		f := refusalFinding(r)
		f.Message = "the provider may refuse the edit of " + r.Field + ": " + r.Message
		out.Report(f)
	}

	reportImmutableBeforeV1Beta2(change, out)

	for t := range change.Topologies() {
		for p := range t.Pools() {
			if p.Rolls == compare.Refused {
				continue // an error says so
			}
			for _, r := range p.PossibleRefusals() {
				message := "the provider may refuse the edit of " + r.Field + " in an object that Cluster API generates for " + p.Title() + ": " + r.Message
				// A dry run of the Cluster does not reach the objects that its controller writes later.
				advice := "try the same edit on the generated object with `kubectl patch --dry-run=server`, and revert the change if that is refused"
				out.Report(withAdvice(p.Finding(sourceInCluster(p, r.Field), message), advice))
			}
		}
	}
}}

func exampleNodeGroupWith(field string) string {
	return `apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSManagedMachinePool
metadata:
  name: prod-workers
  namespace: default
spec:
  instanceType: m6i.large
` + sample.Indent(field, "  ")
}
