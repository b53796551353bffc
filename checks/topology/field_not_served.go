package topology

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

var fieldNotServed = Rule{Meta: model.Meta{
	ID: fieldNotServedID, Severity: model.Error, Assumes: model.AssumesTables,
	Title: "A pool is pinned, but your Cluster API is not known to support pins",
	Why: aboutPins +
		"Cluster API releases before v1.15 have no version field for a pool. With strict field validation or server-side apply, the API server refuses the Cluster. Otherwise, the API server silently drops the field. " +
		"The rule reports every pin if the Cluster CRD lacks the field, if the Cluster API controller is too old, or if you pass --profile released. The report then shows the pool as upgraded with the rest of the Cluster. " +
		"Under a gate, the rule also reports a new pin, and the end of a hold that covered a pinned pool, unless you name a profile or the feature gate " + PinningGate + ". " +
		"A CRD with the field is not enough, because v1.15 stores pins and ignores them.",
	Fix:    "Remove the version field from the pool's entry in the Cluster. To keep the pool on its version during an upgrade, add the annotation " + wellknown.DeferUpgradeAnnotation + " to the entry. If the pin is already merged, first merge the setting `profile: released`. If your build of Cluster API does honor pins, merge `profile: caep` instead.",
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
	if c.DoubtsPins {
		c.reportRelianceOnPins(out)
	}
	supportIsUnknown := func(p *Pool) bool { return p.isPinned() && c.pinFieldInCRD(p.Lane) == supportUnknown }
	if c.Kind != Unchanged && slices.ContainsFunc(c.Pools, supportIsUnknown) {
		out.Skip(c.newNote(crdSchemaNoteID, "add the CRD "+wellknown.ClusterCRD+" to --base, or use --base live",
			"it is unknown whether the Cluster CRD (%s) has the field for a pool's pinned version, spec.topology.workers.*.version", c.New.APIVersion))
	}
}}

const fieldNotServedID = "pin/field-not-served"

// unconfirmedPinAdvice names the profile released, because the rules of caep refuse both the annotation on a
// pinned pool and the removal of a pin that lags.
const unconfirmedPinAdvice = "if your build of Cluster API honors pins, set `profile: caep`; otherwise set `profile: released`, and then replace the pin with the annotation " +
	wellknown.DeferUpgradeAnnotation + ". Merge the setting in a change of its own, and generate any preflight Job again"

// reportRelianceOnPins reports the edits after which only a pin keeps a pool on its version. If the Cluster is
// upgraded, a note says why its pinned pools are unknown.
func (c *Change) reportRelianceOnPins(out *model.Sink) {
	const doubt = "it is unknown whether your Cluster API honors pins, and no release is known to do so"
	for _, p := range c.Pools {
		switch {
		case !p.isPinned():
		case !p.wasPinned():
			out.Report(withAdvice(c.pinFinding(p, "%s gets a pin, but %s. The API server may refuse the Cluster, or the pool may follow the Cluster's version", p, doubt), unconfirmedPinAdvice))
		case p.Old.upgradeHeld && !p.New.upgradeHeld:
			out.Report(withAdvice(c.pinFinding(p, "the hold of %s ends, so only its pin keeps it from the Cluster's version, but %s", p, doubt), unconfirmedPinAdvice))
		}
	}
	if slices.ContainsFunc(c.Pools, c.mayIgnorePin) {
		out.Skip(c.newNote(featureGateNoteID, unconfirmedPinAdvice, doubt))
	}
}
