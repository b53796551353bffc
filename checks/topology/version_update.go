package topology

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

var versionDowngrade = Rule{Meta: model.Meta{
	ID: downgradeID, Severity: model.Error,
	Title:  "The topology version is downgraded",
	Why:    "The webhook refuses a lower version. It compares only major, minor and patch. Other downgrades are accepted and then fail in the controller: see " + unplannableID + ".",
	Fix:    "Keep the version, or use a newer one.",
	Source: "webhooks and topology controller of Cluster API",
	Fails:  update(cluster("v1.31.4", "md-0"), cluster("v1.32.1", "md-0")),
	Passes: update(cluster("v1.32.1", "md-0"), cluster("v1.31.4", "md-0")),
}, Check: func(c *Change, out *model.Sink) {
	c.skipVersions(out)
	reportRefusals(downgradeID, "keep the current version, or use a newer one")(c, out)
}}

var versionCeiling = Rule{Meta: model.Meta{
	ID: ceilingID, Severity: model.Error,
	Title:  "The topology version skips a minor",
	Why:    "A control plane goes up one minor at a time. Without kubernetesVersions in the ClusterClass, and without an upgrade plan extension, one change can reach the next minor only; a pre-release counts as its release. Both need Cluster API v1.12.",
	Fix:    "Upgrade to the next minor first, or list kubernetesVersions in the ClusterClass for a chained upgrade.",
	Source: "webhooks and topology controller of Cluster API",
	Fails:  update(cluster("v1.33.0", "md-0"), cluster("v1.31.4", "md-0"), classYAML(sampleClass)),
	Passes: update(cluster("v1.32.99", "md-0"), cluster("v1.31.4", "md-0"), classYAML(sampleClass)),
}, Check: func(c *Change, out *model.Sink) {
	if c.newestRelease.LacksChains() {
		reportRefusals(ceilingID, "upgrade to the next minor first, or upgrade Cluster API to v1.12 or later")(c, out)
		return
	}
	if c.bumps() && c.class == nil && c.beyondNextMinor() {
		c.skipClass(out)
	}
	if c.bumps() && c.class != nil && c.class.extension {
		out.Skip(c.lacksPlanAnswer())
	}
	reportRefusals(ceilingID, "upgrade to the next minor first, or list kubernetesVersions in the ClusterClass")(c, out)
}}

var afterClusterUpgradePending = Rule{Meta: model.Meta{
	ID: hookPendingID, Severity: model.Error,
	Title:  "The previous upgrade has not finished",
	Why:    "While the hook " + afterClusterUpgrade + " is pending, the webhook refuses another version. The controller owns the annotation, so applying a manifest without it does not remove it.",
	Fix:    "Wait until the hook has completed.",
	Source: "webhooks and topology controller of Cluster API",
	Fails:  update(cluster("v1.33.0", "md-0"), cluster("v1.32.3", "md-0").annotated(hooksAnnotation+": "+afterClusterUpgrade)),
	Passes: update(cluster("v1.33.0", "md-0"), cluster("v1.32.3", "md-0")),
}, Check: reportRefusals(hookPendingID, "wait until the hook has completed")}
