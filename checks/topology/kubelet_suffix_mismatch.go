package topology

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

var controlPlaneNotSettled = Rule{Meta: model.Meta{
	ID: planeSettledID, Severity: model.Error,
	Title:  "The control plane has not finished the previous upgrade",
	Why:    "The webhook refuses a new version while the control plane is provisioning, or its spec or any member is not at the current topology version.",
	Fix:    "Wait until the control plane runs the current topology version.",
	Source: "webhooks and topology controller of Cluster API",
	Fails:  update(cluster("v1.32.1", "md-0"), cluster("v1.32.0", "md-0"), controlPlane("v1.32.0", "v1.31.4")),
	Passes: update(cluster("v1.32.1", "md-0"), cluster("v1.32.0", "md-0"), controlPlane("v1.32.0", "v1.32.0")),
}, Check: reportRefusals(planeSettledID, "wait until the control plane runs the current topology version", (*Change).skipControlPlane, (*Change).skipStability)}

var machineDeploymentNotSettled = Rule{Meta: model.Meta{
	ID: deployedID, Severity: model.Error,
	Title:  "A MachineDeployment has not finished the previous upgrade",
	Why:    "The webhook refuses a new version while a MachineDeployment of the topology, or one of its Machines, is not at the current topology version. This includes deferred pools.",
	Fix:    "Wait for the pool. If an annotation defers it, remove that first.",
	Source: "webhooks and topology controller of Cluster API",
	Fails:  update(cluster("v1.32.3", "md-0"), cluster("v1.32.1", "md-0"), runs("md-0", "v1.31.4")),
	Passes: update(cluster("v1.32.3", "md-0"), cluster("v1.32.1", "md-0"), runs("md-0", "v1.32.1")),
}, Check: reportRefusals(deployedID, "wait until the pool runs the current topology version; if an annotation defers it, remove that first", func(c *Change, out *model.Sink) {
	if c.has(MachineDeployment) {
		c.skipStability(out)
	}
})}

var machinePoolNotSettled = Rule{Meta: model.Meta{
	ID: poolSettledID, Severity: model.Error,
	Title:  "A MachinePool has not finished the previous upgrade",
	Why:    "The webhook refuses a new version while a MachinePool of the topology, or a kubelet of its Nodes, is not at the current topology version. It asks the workload cluster; this program reads the Nodes from the base.",
	Fix:    "Wait for the pool.",
	Source: "webhooks and topology controller of Cluster API",
	Fails:  update(cluster("v1.32.3", "mp-0"), cluster("v1.32.1", "mp-0"), runs("mp-0", "v1.31.4")),
	Passes: update(cluster("v1.32.3", "mp-0"), cluster("v1.32.1", "mp-0"), runs("mp-0", "v1.32.1")),
}, Check: reportRefusals(poolSettledID, "wait until the pool runs the current topology version", func(c *Change, out *model.Sink) {
	if c.has(MachinePool) {
		c.skipStability(out)
		c.skipKubelets(out)
	}
})}

var kubeletSuffix = Rule{Meta: model.Meta{
	ID: "topology/kubelet-suffix-mismatch", Severity: model.Warning,
	Title: "The kubelet's version suffix differs from the pool's",
	Why: "Cluster API compares the version of a pool with that of its kubelets as text. A distribution that reports v1.33.1+k0s.0 for v1.33.1+k0s, " +
		"or v1.36.3-eks-cb19647 for v1.36.3, therefore looks as if it were upgrading for ever, and every change of a version is refused.",
	Fix:    "Use a release of Cluster API that compares the numbers, or override the check with " + skipVersionAnnotation + " after checking the nodes.",
	Source: "API types and webhooks of Cluster API",
	Fails:  update(cluster("v1.33.2+k0s", "md-0"), cluster("v1.33.1+k0s", "md-0"), runs("md-0", "v1.33.1+k0s"), machine("md-0", "v1.33.1+k0s", "v1.33.1+k0s.0")),
	Passes: update(cluster("v1.33.2+k0s", "md-0"), cluster("v1.33.1+k0s", "md-0"), runs("md-0", "v1.33.1+k0s"), machine("md-0", "v1.33.1+k0s", "v1.33.1+k0s")),
}, Check: eachPool(func(c *Change, p *Pool, out *model.Sink) {
	if !c.bumps() && !c.editsPins() {
		return
	}
	if c.stability.pools[p] == "" || p.worker.suffixed() == "" {
		return
	}
	f := c.findAt(p, c.New.version.Value, "%s counts as upgrading only because its kubelets report %s instead of %s: they are compared as text, "+
		"so waiting does not help", p, p.worker.suffixed(), p.worker.text())
	out.Report(fix(f, "use a release of Cluster API that compares the numbers; %s overrides the check", skipVersionAnnotation))
})}
