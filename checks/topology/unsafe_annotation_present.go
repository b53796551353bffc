package topology

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

var unsafeAnnotation = Rule{Meta: model.Meta{
	ID: "topology/unsafe-annotation-present", Severity: model.Warning,
	Title: "Version update checks are disabled",
	Why: "With this annotation the webhook skips every check of a new topology version, so a change that it would refuse goes through. " +
		"The version must still be valid, and among the kubernetesVersions of the class.",
	Fix:    "Remove the annotation as soon as you no longer need it.",
	Source: "webhooks and topology controller of Cluster API",
	Fails:  updateExample(cluster("v1.32.1", "md-0").withAnnotations(skipVersionAnnotation+`: ""`), cluster("v1.32.0", "md-0"), controlPlaneYAML("v1.32.0", "v1.31.4")),
	Passes: updateExample(cluster("v1.32.1", "md-0"), cluster("v1.32.0", "md-0"), controlPlaneYAML("v1.32.0", "v1.32.0")),
}, Check: func(c *Change, out *model.Sink) {
	if !c.bypassesVersionChecks() {
		return
	}
	v := c.New.Get("metadata", "annotations", skipVersionAnnotation)
	f := c.newFinding(v, "the annotation %s disables the update checks of the topology version", skipVersionAnnotation)
	if ids, reasons := c.bypassedRefusals(); len(ids) > 0 {
		f.Message += "; it bypasses " + joinAll(ids) + ": " + abbreviateReasons(reasons)
		f.Related = lists.Map(ids, func(id string) model.Related { return model.Related{Rule: id, Message: "bypassed"} })
	}
	if c.involvesPins() && c.Profile == DraftImpl {
		f.Message += "; for pins, it skips " + joinAll(draftBypassable)
	} else if c.involvesPins() {
		f.Message += "; whether it also bypasses the update rules about pins depends on the build, so those stay errors"
	}
	out.Report(withAdvice(f, "remove the annotation as soon as you no longer need it"))
}}

// bypassedRefusals lists the rules that the annotation silences, and their reasons.
func (c *Change) bypassedRefusals() (ids, reasons []string) {
	ids = lists.Distinct(lists.Map(c.versionRefusals, func(r refusal) string { return r.rule }))
	reasons = lists.Map(c.versionRefusals, func(r refusal) string { return r.text })
	return ids, reasons
}
