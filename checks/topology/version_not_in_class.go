package topology

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

var versionNotInClass = Rule{Meta: model.Meta{
	ID: notInClassID, Severity: model.Error,
	Title:  "The class does not list the topology version",
	Why:    "When a ClusterClass lists kubernetesVersions, the version must match one exactly, on every update: a Cluster whose version left the list cannot be edited any more.",
	Fix:    "Use a version from the list, or add this one to the ClusterClass first.",
	Source: "webhooks and topology controller of Cluster API",
	Fails:  update(cluster("v1.32.2", "md-0"), cluster("v1.31.4", "md-0"), classYAML(sampleClass, "v1.31.4", "v1.32.1")),
	Passes: update(cluster("v1.32.1", "md-0"), cluster("v1.31.4", "md-0"), classYAML(sampleClass, "v1.31.4", "v1.32.1")),
}, Check: func(c *Change, out *model.Sink) {
	c.skipClass(out)
	w := c.New.version
	if c.class == nil || !w.valid() || c.class.lists(w.Version.String()) {
		return
	}
	f := c.find(w.Value, "%s is not among the kubernetesVersions of ClusterClass %s (%s)", w.Version, c.class.Name, names(c.class.versions))
	if c.bystander {
		f = c.atClass(f)
	}
	out.Report(fix(f, "use a version that the class lists, or add %s to the class first", w.Version))
}}
