package topology

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

var kubeletSuffix = Rule{Meta: model.Meta{
	ID: "topology/kubelet-suffix-mismatch", Severity: model.Warning,
	Title: "The kubelet's version suffix differs from the pool's",
	Why: "Cluster API compares the version of a pool with that of its kubelets as text. A distribution that reports v1.33.1+k0s.0 for v1.33.1+k0s, " +
		"or v1.36.3-eks-cb19647 for v1.36.3, therefore looks as if it were upgrading for ever, and every change of a version is refused.",
	Fix:    "Use a release of Cluster API that compares the numbers, or override the check with " + skipVersionAnnotation + " after checking the nodes.",
	Source: "API types and webhooks of Cluster API",
	Fails:  updateExample(cluster("v1.33.2+k0s", "md-0"), cluster("v1.33.1+k0s", "md-0"), workerYAML("md-0", "v1.33.1+k0s"), machineYAML("md-0", "v1.33.1+k0s", "v1.33.1+k0s.0")),
	Passes: updateExample(cluster("v1.33.2+k0s", "md-0"), cluster("v1.33.1+k0s", "md-0"), workerYAML("md-0", "v1.33.1+k0s"), machineYAML("md-0", "v1.33.1+k0s", "v1.33.1+k0s")),
}, Check: eachPool(func(c *Change, p *Pool, out *model.Sink) {
	if !c.changesVersion() && !c.editsPins() {
		return
	}
	if c.stability.poolReasons[p] == "" || p.worker.kubeletVersionWithOtherSuffix() == "" {
		return
	}
	f := c.poolFinding(p, c.New.version.Value, "%s counts as upgrading only because its kubelets report %s instead of %s: they are compared as text, "+
		"so waiting does not help", p, p.worker.kubeletVersionWithOtherSuffix(), p.worker.versionText())
	out.Report(withAdvice(f, "use a release of Cluster API that compares the numbers; %s overrides the check", skipVersionAnnotation))
})}
