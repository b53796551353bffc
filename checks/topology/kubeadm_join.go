package topology

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var kubeadmJoin = Rule{Meta: model.Meta{
	ID: "pin/kubeadm-join", Severity: model.Warning,
	Title: "New Machines of a pinned or deferred pool need the control plane's kubeadm version",
	Why: "kubeadm joins only a control plane of its own minor. For a pool of another minor, scaling up, remediation and autoscaling stop at the preflight check KubeadmVersionSkew, " +
		"and without it the node cannot join unless its image has the kubeadm of the control plane.",
	Fix:    "Install the control plane's kubeadm at bootstrap (a file with contentFormat Template and controlPlane.version), then skip the check for the pool.",
	Source: "Cluster API proposal 20260706 (worker version pinning), Key prerequisite",
	Fails:  update(cluster("v1.32.1", "md-0@v1.31.4"), cluster("v1.31.4", "md-0@v1.31.4"), classYAML(sampleClass)),
	Passes: update(cluster("v1.31.5", "md-0@v1.31.4"), cluster("v1.31.4", "md-0@v1.31.4"), classYAML(sampleClass)),
}, Check: func(c *Change, out *model.Sink) {
	unknown := false
	for _, p := range c.Pools {
		if !c.behind(p) || c.heldAt(p).Minor() == c.To().Minor() {
			continue
		}
		kind := c.bootstrapKind(p)
		unknown = unknown || kind == ""
		if strings.HasPrefix(kind, "KubeadmConfig") && !c.skips(p, "KubeadmVersionSkew") {
			out.Report(c.cannotJoin(p))
		}
	}
	if unknown && c.Kind != Unchanged {
		out.Skip(c.lacks(noBootstrap, "add the ClusterClass, or the MachineDeployments and MachinePools, to --base",
			"the bootstrap configuration of the pinned or deferred pools is unknown"))
	}
}}

func (c *Change) cannotJoin(p *Pool) model.Finding {
	until := "scaling up, remediation and autoscaling stop until then"
	if p.Lane == MachinePool {
		until = "no preflight check stops instances that lack it"
	}
	f := c.findHeld(p, "new nodes of %s at %s need the kubeadm of the control plane at %s to join: %s", p, c.heldAt(p), c.To().MinorString(), until)
	return fix(f, "%s", c.howToJoin(p))
}

func (c *Change) howToJoin(p *Pool) string {
	how := "install the kubeadm of the control plane at bootstrap"
	if p.keptBack() {
		how = "keep the deferral short; or, before the upgrade, " + how
	}
	if p.Lane == MachinePool {
		return how + ", then suppress this warning"
	}
	if c.skipsControlPlaneSkew(p) {
		return how + ", and have Cluster API skip its version check: " + c.howToSkip(p, "KubeadmVersionSkew")
	}
	// Another minor fails both checks.
	return how + ", and have Cluster API skip its version checks: " + c.howToSkip(p, "ControlPlaneVersionSkew", "KubeadmVersionSkew")
}
