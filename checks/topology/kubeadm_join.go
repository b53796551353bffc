package topology

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

var kubeadmJoin = Rule{Meta: model.Meta{
	ID: "pin/kubeadm-join", Severity: model.Warning,
	Title: "New Machines of a pinned or deferred pool need the control plane's kubeadm version",
	Why: aboutPins +
		"A pool also stays behind the control plane if the annotation defer-upgrade or hold-upgrade-sequence defers its upgrade. " +
		"kubeadm can only join a node to a control plane of the same minor version as kubeadm itself. " +
		"For a MachineDeployment on an older minor version, Cluster API's preflight check KubeadmVersionSkew therefore blocks new Machines, which stops scaling up, autoscaling and remediation. " +
		"If you only skip that check, new nodes still cannot join unless they have the control plane's version of kubeadm.",
	Fix: "Install the control plane's version of kubeadm when a machine boots, for example with a script in the bootstrap configuration's files that uses contentFormat: Template and the variable controlPlane.version. " +
		"Then skip the preflight check for the pool with the annotation " + wellknown.SkipPreflightChecksAnnotation + ".",
	Source: "Cluster API proposal 20260706 (worker version pinning), Key prerequisite",
	Fails:  updateExample(cluster("v1.32.1", "md-0@v1.31.4"), cluster("v1.31.4", "md-0@v1.31.4"), classYAML(sampleClass)),
	Passes: updateExample(cluster("v1.31.5", "md-0@v1.31.4"), cluster("v1.31.4", "md-0@v1.31.4"), classYAML(sampleClass)),
}, Check: func(c *Change, out *model.Sink) {
	bootstrapUnknown := false
	for _, p := range c.Pools {
		if c.isHeldOnOlderMinor(p) && c.bootstrapKind(p) == "" {
			bootstrapUnknown = true
		}
		if c.failsKubeadmSkew(p) {
			out.Report(c.cannotJoinFinding(p))
		}
	}
	if bootstrapUnknown && c.Kind != Unchanged {
		out.Skip(c.newNote(bootstrapKindNoteID, "add the ClusterClass, or the MachineDeployments and MachinePools, to --base",
			"it is unknown whether the pinned or deferred pools use kubeadm, which cannot join a control plane of a newer minor version"))
	}
}}

func (c *Change) isHeldOnOlderMinor(p *Pool) bool {
	return c.isHeldBehind(p) && c.heldVersion(p).Minor() != c.To().Minor()
}

// failsKubeadmSkew reports whether a pool's kubeadm is too old to join, and the user has not skipped that check.
func (c *Change) failsKubeadmSkew(p *Pool) bool {
	return c.isHeldOnOlderMinor(p) && strings.HasPrefix(c.bootstrapKind(p), "KubeadmConfig") && !c.isPreflightSkipped(p, "KubeadmVersionSkew")
}

func (c *Change) cannotJoinFinding(p *Pool) model.Finding {
	consequence := "Cluster API would block new Machines, which stops scaling up, remediation and autoscaling"
	if p.Lane == MachinePool {
		consequence = "Cluster API does not check this for a MachinePool, so instances with an older kubeadm would fail to join"
	}
	f := c.heldPoolFinding(p, "%s would be at %s, but its new nodes would need kubeadm %s to join the newer control plane. %s", p, c.heldVersionText(p), c.To().MinorString(), consequence)
	return withAdvice(f, "%s", c.joinAdvice(p))
}

func (c *Change) joinAdvice(p *Pool) string {
	advice := "make the pool's bootstrap configuration install the control plane's version of kubeadm"
	if p.isHeldByAnnotation() {
		advice = "defer the pool's upgrade only briefly. Otherwise, before the upgrade, " + advice
	}
	if p.Lane == MachinePool {
		return advice + ", then suppress this warning"
	}
	if c.skipsControlPlaneSkew(p) {
		return advice + ". Then, to skip Cluster API's version check, " + c.skipPreflightAdvice(p)
	}
	// Another minor fails both checks.
	return advice + ". Then, to skip Cluster API's version checks, " + c.skipPreflightAdvice(p)
}
