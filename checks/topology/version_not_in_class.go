package topology

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

var versionNotInClass = Rule{Meta: model.Meta{
	ID: notInClassID, Severity: model.Error,
	Title:  "The class does not list the topology version",
	Why:    "When a ClusterClass lists kubernetesVersions, the version must match one exactly, on every update: a Cluster whose version left the list cannot be edited any more.",
	Fix:    "Use a version from the list, or add this one to the ClusterClass first.",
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
	out.Report(withAdvice(f, "use a version that the class lists, or add %s to the class first", field.Version))
}}
