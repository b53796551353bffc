package topology

import (
	"fmt"
	"strconv"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

var versionCeiling = Rule{Meta: model.Meta{
	ID: ceilingID, Severity: model.Error, Assumes: model.AssumesState, RefusedBy: model.RefusedByTopology,
	Title: "The Cluster's new version skips a minor version",
	Why: "A control plane can only be upgraded by one minor version at a time, so Cluster API normally refuses a change from v1.31 to v1.33. A pre-release such as v1.33.0-rc.1 counts as v1.33. " +
		"From v1.12, Cluster API can go through the intermediate versions by itself, which is called a chained upgrade. " +
		"For a chained upgrade, the ClusterClass must list the versions in spec.kubernetesVersions, or name a runtime extension that plans the upgrade.",
	Fix:    "Set spec.topology.version to the next minor version first. Alternatively, list a version for every minor version on the way in spec.kubernetesVersions of the ClusterClass.",
	Source: "webhooks and topology controller of Cluster API",
	Fails:  updateExample(cluster("v1.33.0", "md-0"), cluster("v1.31.4", "md-0"), classYAML(sampleClass)),
	Passes: updateExample(cluster("v1.32.99", "md-0"), cluster("v1.31.4", "md-0"), classYAML(sampleClass)),
}, Check: func(c *Change, out *model.Sink) {
	if c.newestCAPIRelease.LacksChainedUpgrades() {
		reportRefusals(ceilingID)(c, out)
		return
	}
	if c.changesVersion() && c.class == nil && c.beyondNextMinor() {
		c.noteMissingClass(out)
	}
	if c.changesVersion() && c.class != nil && c.class.hasPlanExtension {
		out.Skip(c.planExtensionNote())
	}
	reportRefusals(ceilingID)(c, out)
}}

// minorSkipRefusal refuses an upgrade beyond the next minor, unless the class allows a chained upgrade.
// If the class is unknown, it refuses only another major, and the rule classDecides warns about the rest.
func (c *Change) minorSkipRefusal() *refusal {
	if !c.beyondNextMinor() {
		return nil
	}

	advice := "upgrade the Cluster to " + version.MinorOf(c.From().Major(), c.From().Minor()+1) + " first, and continue once that upgrade has finished"
	switch {
	case c.class == nil && !version.SameMajor(c.From(), c.To()):
		return &refusal{rule: ceilingID, advice: advice, text: fmt.Sprintf("%s has a different major version than %s, and major upgrades are not supported", c.To(), c.From())}
	case c.newestCAPIRelease.LacksChainedUpgrades():
		return &refusal{rule: ceilingID, advice: advice, text: fmt.Sprintf(
			"%s is more than one minor version above %s, and %s cannot upgrade through several minor versions in one change; that needs v1.12 or later", c.To(), c.From(), c.newestCAPIRelease)}
	case c.class == nil, len(c.class.versions) > 0, c.class.hasPlanExtension: // the class may allow a chained upgrade
		return nil
	}
	return &refusal{rule: ceilingID, advice: advice, text: fmt.Sprintf(
		"%s is more than one minor version above %s, and ClusterClass %s lists no kubernetesVersions through which Cluster API could upgrade in steps", c.To(), c.From(), c.class.Name)}
}

// beyondNextMinor reports whether the new version is at least two minors above the old one.
func (c *Change) beyondNextMinor() bool {
	ceiling, err := version.ParseStrict("v" + strconv.Itoa(c.From().Major()) + "." + strconv.Itoa(c.From().Minor()+2) + ".0")
	return err == nil && !version.Older(c.To(), ceiling, version.CoreOnly)
}
