package topology

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

// quoted formats a value for a message.
func quoted(v model.Value) string {
	if !v.IsScalar() {
		return "(no scalar)"
	}
	return "\"" + v.Text() + "\""
}

var versionPrefixDefaulted = Rule{Meta: model.Meta{
	ID: "topology/version-prefix-defaulted", Severity: model.Warning,
	Title: "The Cluster's Kubernetes version lacks the prefix v",
	Why: "Cluster API's mutating webhook adds a missing \"v\" to spec.topology.version, so 1.32.1 is stored as v1.32.1. Your manifest then always differs from the stored Cluster. " +
		"If the ClusterClass lists kubernetesVersions, the list must contain the version with the prefix.",
	Fix:    "Write spec.topology.version with the prefix \"v\", as in v1.32.1.",
	Source: "webhooks and topology controller of Cluster API",
	Fails:  createExample(cluster("1.32.1", "md-0")),
	Passes: createExample(cluster("v1.32.1", "md-0")),
}, Check: func(c *Change, out *model.Sink) {
	field := c.New.version
	if !field.prefixAdded {
		return
	}
	text := "v" + field.Text()
	f := c.newFinding(field.Value, "spec.topology.version %s lacks the prefix \"v\". Cluster API would store %q, so the manifest would always differ from the stored Cluster", quoted(field.Value), text)
	if field.isValid() { // Otherwise the prefix is not enough, and topology/version-syntax has the advice.
		f = withReplacement(withAdvice(f, "write %s", text), field.Value, text)
	}
	out.Report(f)
}}
