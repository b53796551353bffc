package topology

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

var pinNotInClass = Rule{Meta: model.Meta{
	ID: "pin/not-in-class-versions", Severity: model.Error, Assumes: model.AssumesState, RefusedBy: model.RefusedByTopology,
	Title: "A pool is pinned to a version that the ClusterClass does not list",
	Why: aboutPins +
		"If a ClusterClass has spec.kubernetesVersions, Cluster API refuses a pin that is not exactly one of the listed versions.",
	Fix:    "Pin the pool to a listed version, or first add the version to spec.kubernetesVersions of the ClusterClass.",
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
		f := c.pinFinding(p, "%s is pinned to %s, which is not among the kubernetesVersions of ClusterClass %s (%s)", p, p.pin, c.class.Name, abbreviateNames(c.class.versions))
		out.Report(withAdvice(f, "pin the pool to a version that the ClusterClass lists"))
	}
}}
