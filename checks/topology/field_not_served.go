package topology

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

var fieldNotServed = Rule{Meta: model.Meta{
	ID: fieldNotServedID, Severity: model.Error, Assumes: model.AssumesTables,
	Title: "A pool is pinned, but this release of Cluster API has no field for pins",
	Why: aboutPins +
		"Cluster API releases before v1.15 have no version field for a pool. With strict field validation or server-side apply, the API server refuses the Cluster. Otherwise, the API server silently drops the field. " +
		"The report assumes that the field is dropped, so it shows the pool as upgraded with the rest of the Cluster. " +
		"The rule applies if the Cluster CRD lacks the field, if the Cluster API controller is too old, or if you pass --profile released, which tells the plugin to assume a release of Cluster API that does not support pins.",
	Fix:    "Remove the version field from the pool's entry in the Cluster. To keep the pool on its version during an upgrade, add the annotation " + wellknown.DeferUpgradeAnnotation + " to the entry.",
	Source: "API types of Cluster API v1.14.2",
	Fails:  updateExample(cluster("v1.32.0", "md-0@v1.32.0"), cluster("v1.32.0", "md-0"), coreProviderYAML("v1.14.2")),
	Passes: updateExample(cluster("v1.32.0", "md-0@v1.32.0"), cluster("v1.32.0", "md-0"), crdYAML("version: {type: string}")),
}, Check: func(c *Change, out *model.Sink) {
	for _, p := range c.Pools {
		if effect, reason := c.effectOfPin(p); effect == pinDropped {
			f := c.pinFinding(p, "%s. The API server would either refuse the Cluster, or drop the version of %s, so that the pool follows the Cluster's version", reason, p)
			out.Report(withAdvice(f, "%s", c.pinAlternativeAdvice(p)))
		}
	}
	supportIsUnknown := func(p *Pool) bool { return p.isPinned() && c.pinFieldInCRD(p.Lane) == supportUnknown }
	if c.Kind != Unchanged && slices.ContainsFunc(c.Pools, supportIsUnknown) {
		out.Skip(c.newNote(crdSchemaNoteID, "add the CRD "+wellknown.ClusterCRD+" to --base, or use --base live",
			"it is unknown whether the Cluster CRD (%s) has the field for a pool's pinned version, spec.topology.workers.*.version", c.New.APIVersion))
	}
}}

const fieldNotServedID = "pin/field-not-served"
