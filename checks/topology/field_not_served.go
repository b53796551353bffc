package topology

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

var fieldNotServed = Rule{Meta: model.Meta{
	ID: fieldNotServedID, Severity: model.Error,
	Title: "This Cluster API has no field for the pin",
	Why: "Releases before v1.15 have no worker version pins. The API server refuses the Cluster under strict validation or server-side apply, and otherwise drops the pin silently. " +
		"The verdict counts the second case: the pool is upgraded with its Cluster. The CRD, the version of the controller or --profile released shows that the field is missing.",
	Fix:    "Remove the pin, and hold the pool with the annotation " + wellknown.DeferUpgradeAnnotation + ".",
	Source: "API types of Cluster API v1.14.2",
	Fails:  updateExample(cluster("v1.32.0", "md-0@v1.32.0"), cluster("v1.32.0", "md-0"), coreProviderYAML("v1.14.2")),
	Passes: updateExample(cluster("v1.32.0", "md-0@v1.32.0"), cluster("v1.32.0", "md-0"), crdYAML("version: {type: string}")),
}, Check: func(c *Change, out *model.Sink) {
	for _, p := range c.Pools {
		if effect, reason := c.effectOfPin(p); effect == pinDropped {
			f := c.pinFinding(p, "%s: either the Cluster is refused, or the pin of %s is dropped and the pool follows the topology version", reason, p)
			out.Report(withAdvice(f, "%s", c.pinAlternativeAdvice(p)))
		}
	}
	supportIsUnknown := func(p *Pool) bool { return p.isPinned() && c.pinSupport(p.Lane) == supportUnknown }
	if c.Kind != Unchanged && slices.ContainsFunc(c.Pools, supportIsUnknown) {
		out.Skip(c.newNote(crdSchemaNoteID, "add the CRD "+wellknown.ClusterCRD+" to --base, or use --base live",
			"it is unknown whether the CRD of %s keeps spec.topology.workers.*.version", c.New.APIVersion))
	}
}}

const fieldNotServedID = "pin/field-not-served"
