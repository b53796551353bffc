package topology

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

// quoted shows a scalar in a sentence; anything else has no short form.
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
	Fails:  creation(cluster("1.32.1", "md-0")),
	Passes: creation(cluster("v1.32.1", "md-0")),
}, Check: func(c *Change, out *model.Sink) {
	w := c.New.version
	if !w.defaulted {
		return
	}
	text := "v" + w.Text()
	f := c.find(w.Value, "spec.topology.version %s has no \"v\": the webhook stores %q, and the manifest stays different from it", quoted(w.Value), text)
	f = fix(f, "write %s", text)
	if w.valid() {
		f = rewrite(f, w.Value, text)
	}
	out.Report(f)
}}
