package topology

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

var pinNotInClass = Rule{Meta: model.Meta{
	ID: "pin/not-in-class-versions", Severity: model.Error,
	Title:  "The class does not list a pin",
	Why:    "When a ClusterClass lists kubernetesVersions, a pin must match one exactly.",
	Fix:    "Use a version from the list, or add this one to the ClusterClass first.",
	Source: "Cluster API proposal 20260706 (worker version pinning)",
	Fails:  updateExample(cluster("v1.32.1", "md-0@v1.31.9"), cluster("v1.32.1", "md-0@v1.31.4"), classYAML(sampleClass, "v1.31.4", "v1.32.1")),
	Passes: updateExample(cluster("v1.32.1", "md-0@v1.32.1"), cluster("v1.32.1", "md-0@v1.31.4"), classYAML(sampleClass, "v1.31.4", "v1.32.1")),
}, Check: func(c *Change, out *model.Sink) {
	if c.hasPins() {
		c.noteMissingClass(out)
	}
	if c.class == nil {
		return
	}

	for _, p := range c.Pools {
		if !p.isPinned() || c.class.allowsVersion(p.pin.String()) {
			continue
		}
		f := c.pinFinding(p, "the pin %s of %s is not among the kubernetesVersions of ClusterClass %s (%s)", p.pin, p, c.class.Name, abbreviateNames(c.class.versions))
		out.Report(withAdvice(f, "use a version that the class lists"))
	}
}}
