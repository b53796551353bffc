package topology

import (
	"fmt"
	"strconv"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

var versionCeiling = Rule{Meta: model.Meta{
	ID: ceilingID, Severity: model.Error,
	Title:  "The topology version skips a minor",
	Why:    "A control plane goes up one minor at a time. Without kubernetesVersions in the ClusterClass, and without an upgrade plan extension, one change can reach the next minor only; a pre-release counts as its release. Both need Cluster API v1.12.",
	Fix:    "Upgrade to the next minor first, or list kubernetesVersions in the ClusterClass for a chained upgrade.",
	Source: "webhooks and topology controller of Cluster API",
	Fails:  updateExample(cluster("v1.33.0", "md-0"), cluster("v1.31.4", "md-0"), classYAML(sampleClass)),
	Passes: updateExample(cluster("v1.32.99", "md-0"), cluster("v1.31.4", "md-0"), classYAML(sampleClass)),
}, Check: func(c *Change, out *model.Sink) {
	if c.newestCAPIRelease.LacksChainedUpgrades() {
		reportRefusals(ceilingID, "upgrade to the next minor first, or upgrade Cluster API to v1.12 or later")(c, out)
		return
	}
	if c.changesVersion() && c.class == nil && c.beyondNextMinor() {
		c.noteMissingClass(out)
	}
	if c.changesVersion() && c.class != nil && c.class.hasPlanExtension {
		out.Skip(c.planExtensionNote())
	}
	reportRefusals(ceilingID, "upgrade to the next minor first, or list kubernetesVersions in the ClusterClass")(c, out)
}}

// minorSkipRefusal refuses an upgrade beyond the next minor, unless the class allows a chained upgrade.
// If the class is unknown, it refuses only another major, and the rule classDecides warns about the rest.
func (c *Change) minorSkipRefusal() *refusal {
	switch {
	case !c.beyondNextMinor():
		return nil
	case c.class == nil && !version.SameMajor(c.From(), c.To()):
		return &refusal{rule: ceilingID, text: fmt.Sprintf("%s has a different major version than %s, and major upgrades are not supported", c.To(), c.From())}
	case c.newestCAPIRelease.LacksChainedUpgrades():
		return &refusal{rule: ceilingID, text: fmt.Sprintf(
			"%s is more than one minor above %s, and %s has no chained upgrades: they need v1.12", c.To(), c.From(), c.newestCAPIRelease)}
	case c.class == nil, len(c.class.versions) > 0, c.class.hasPlanExtension: // the class may allow a chained upgrade
		return nil
	}
	return &refusal{rule: ceilingID, text: fmt.Sprintf(
		"%s is more than one minor above %s, and ClusterClass %s lists no kubernetesVersions to get there in steps", c.To(), c.From(), c.class.Name)}
}

// beyondNextMinor reports whether the new version is at least two minors above the old one.
func (c *Change) beyondNextMinor() bool {
	ceiling, err := version.ParseStrict("v" + strconv.Itoa(c.From().Major()) + "." + strconv.Itoa(c.From().Minor()+2) + ".0")
	return err == nil && !version.Older(c.To(), ceiling, version.CoreOnly)
}
