package topology

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

var versionNotInClass = Rule{Meta: model.Meta{
	ID: notInClassID, Severity: model.Error, Assumes: model.AssumesState, RefusedBy: model.RefusedByTopology,
	Title: "The ClusterClass does not list the Cluster's Kubernetes version",
	Why: "If a ClusterClass has spec.kubernetesVersions, Cluster API refuses a Cluster whose spec.topology.version is not exactly one of the listed versions. " +
		"Cluster API checks this on every update. If you remove a Cluster's version from the list, all edits of that Cluster are refused until it has a listed version.",
	Fix:    "Set spec.topology.version to a listed version, or first add the version to spec.kubernetesVersions of the ClusterClass.",
	Source: "webhooks and topology controller of Cluster API",
	Fails:  updateExample(cluster("v1.32.2", "md-0"), cluster("v1.31.4", "md-0"), classYAML(sampleClass, "v1.31.4", "v1.32.1")),
	Passes: updateExample(cluster("v1.32.1", "md-0"), cluster("v1.31.4", "md-0"), classYAML(sampleClass, "v1.31.4", "v1.32.1")),
}, Check: func(c *Change, out *model.Sink) {
	c.noteMissingClass(out)
	field := c.New.version
	if c.class == nil || !field.isValid() || c.class.allowsVersion(field.Version.String()) {
		return
	}
	f := c.newFinding(field.Value, "%s is not among the kubernetesVersions of ClusterClass %s (%s)", field.Version, c.class.Name, abbreviateNames(c.class.versions))
	if c.onlyClassChanges {
		f = c.pointAtClass(f)
	}
	out.Report(withAdvice(f, "use a version that the ClusterClass lists, or first add %s to its kubernetesVersions", field.Version))
}}
