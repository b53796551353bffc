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
	Title:  "The topology version has no v prefix",
	Why:    "The mutating webhook stores the version with a \"v\" in front, so the manifest always differs from the stored object. The stored form is what must match the versions of the class.",
	Fix:    "Write the version with its \"v\".",
	Source: "webhooks and topology controller of Cluster API",
	Fails:  createExample(cluster("1.32.1", "md-0")),
	Passes: createExample(cluster("v1.32.1", "md-0")),
}, Check: func(c *Change, out *model.Sink) {
	field := c.New.version
	if !field.prefixAdded {
		return
	}
	text := "v" + field.Text()
	f := c.newFinding(field.Value, "spec.topology.version %s has no \"v\": the webhook stores %q, and the manifest stays different from it", quoted(field.Value), text)
	f = withAdvice(f, "write %s", text)
	if field.isValid() {
		f = withReplacement(f, field.Value, text)
	}
	out.Report(f)
}}
