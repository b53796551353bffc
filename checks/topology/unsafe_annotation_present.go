package topology

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

var unsafeAnnotation = Rule{Meta: model.Meta{
	ID: "topology/unsafe-annotation-present", Severity: model.Warning,
	Title: "An annotation disables Cluster API's checks of version changes",
	Why: "The Cluster has the annotation " + skipVersionAnnotation + ". " +
		"With this annotation, Cluster API's webhook accepts version changes that it would otherwise refuse, such as a downgrade, or a new version during an unfinished upgrade. " +
		"The version must still be valid, and must be among the kubernetesVersions of the ClusterClass if the ClusterClass lists any. " +
		"With --profile draft-impl, the annotation also lets you edit a worker version pin during an upgrade, lower a pin, pin a pool " +
		"to an older version than it runs, and remove a pin before the pool has reached the Cluster's version.",
	Fix:    "Remove the annotation from the Cluster as soon as you no longer need it.",
	Source: "webhooks and topology controller of Cluster API",
	Fails:  updateExample(cluster("v1.32.1", "md-0").withAnnotations(skipVersionAnnotation+`: ""`), cluster("v1.32.0", "md-0"), controlPlaneYAML("v1.32.0", "v1.31.4")),
	Passes: updateExample(cluster("v1.32.1", "md-0"), cluster("v1.32.0", "md-0"), controlPlaneYAML("v1.32.0", "v1.32.0")),
}, Check: func(c *Change, out *model.Sink) {
	if !c.bypassesVersionChecks() {
		return
	}
	v := c.New.Get("metadata", "annotations", skipVersionAnnotation)
	f := c.newFinding(v, "the annotation %s turns off Cluster API's checks for changes of spec.topology.version", skipVersionAnnotation)
	if ids, reasons := c.bypassedRefusals(); len(ids) > 0 {
		f.Message += ". Without the annotation, this change would be refused (" + joinAll(ids) + "): " + abbreviateReasons(reasons)
		f.Related = lists.Map(ids, func(id string) model.Related {
			return model.Related{Rule: id, Message: "the annotation turns this rule off"}
		})
	}
	if c.involvesPins() && c.Profile == DraftImpl {
		f.Message += ". For pinned pools, the annotation also turns off the rules " + joinAll(draftBypassable)
	} else if c.involvesPins() {
		f.Message += ". Only some builds of Cluster API also skip the checks for pinned pools, so invalid edits of pins are still reported as errors"
	}
	out.Report(withAdvice(f, "remove the annotation as soon as you no longer need it"))
}}

// bypassedRefusals lists the rules that the annotation silences, and their reasons.
func (c *Change) bypassedRefusals() (ids, reasons []string) {
	ids = lists.Distinct(lists.Map(c.versionRefusals, func(r refusal) string { return r.rule }))
	reasons = lists.Map(c.versionRefusals, func(r refusal) string { return r.text })
	return ids, reasons
}
