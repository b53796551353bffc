package topology

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

var kubeletSuffix = Rule{Meta: model.Meta{
	ID: "topology/kubelet-suffix-mismatch", Severity: model.Warning,
	Title: "The kubelets report another version suffix than their pool has",
	Why: "Cluster API compares the version of a pool with the versions of its kubelets as text. " +
		"Some distributions add a suffix: a kubelet may report v1.33.1+k0s.0 for v1.33.1+k0s, or v1.36.3-eks-cb19647 for v1.36.3. " +
		"Cluster API then treats the pool as upgrading forever, and refuses every version change of the Cluster. " +
		"If you turn off the webhook's checks, the upgrade still never starts. Releases before v1.14 compare only the kubelets of MachinePools.",
	Fix:    "Keep the Cluster's current version. No known release of Cluster API from v1.14 on can upgrade it. For a fix, follow " + kubeletSuffixIssue + ".",
	Source: "API types and webhooks of Cluster API",
	Fails:  updateExample(cluster("v1.33.2+k0s", "md-0"), cluster("v1.33.1+k0s", "md-0"), workerYAML("md-0", "v1.33.1+k0s"), machineYAML("md-0", "v1.33.1+k0s", "v1.33.1+k0s.0")),
	Passes: updateExample(cluster("v1.33.2+k0s", "md-0"), cluster("v1.33.1+k0s", "md-0"), workerYAML("md-0", "v1.33.1+k0s"), machineYAML("md-0", "v1.33.1+k0s", "v1.33.1+k0s")),
}, Check: eachPool(func(c *Change, p *Pool, out *model.Sink) {
	if !c.changesVersion() && !c.editsPins() {
		return
	}
	if !c.hasKubeletsWithOtherSuffix(p) {
		return
	}
	f := c.poolFinding(p, c.New.version.Value, "Cluster API treats %s as still upgrading, only because its kubelets report %s instead of %s. The versions are compared as text, "+
		"so waiting does not help", p, p.worker.kubeletVersionWithOtherSuffix(), p.worker.versionText())
	out.Report(f) // If that refuses the change, the error has the advice.
})}
