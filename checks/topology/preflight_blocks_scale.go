package topology

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

var preflightBlocksScale = Rule{Meta: model.Meta{
	ID: "pin/preflight-blocks-scale", Severity: model.Warning,
	Title: "Cluster API blocks new Machines of a pinned or deferred pool",
	Why: aboutPins +
		"A pool also stays behind the control plane if the annotation defer-upgrade or hold-upgrade-sequence defers its upgrade. " +
		"Before a MachineSet creates a Machine, Cluster API's preflight check ControlPlaneVersionSkew compares the MachineSet's version with that of the control plane. " +
		"If they differ, even by a patch version, the pool gets no new Machines, so it can neither scale up nor replace unhealthy machines. " +
		"While the control plane is upgrading, the check ControlPlaneIsStable blocks new Machines too. " +
		"The draft implementation of pins (--profile draft-impl) skips ControlPlaneVersionSkew for pinned pools.",
	Fix: "Add the annotation " + wellknown.SkipPreflightChecksAnnotation + ": ControlPlaneVersionSkew to the pool's entry in the Cluster. " +
		"If pin/kubeadm-join reports the pool too, the value must also list KubeadmVersionSkew. " +
		"For a deferred pool, add the annotation before the upgrade, because Cluster API does not update a pool while its upgrade is deferred.",
	Source: "webhooks and topology controller of Cluster API",
	Fails:  updateExample(cluster("v1.31.5", "md-0@v1.31.4"), cluster("v1.31.4", "md-0@v1.31.4")),
	Passes: updateExample(cluster("v1.31.4", "md-0@v1.31.4"), cluster("v1.31.4", "md-0@v1.31.4")),
}, Check: eachPool(func(c *Change, p *Pool, out *model.Sink) {
	if p.Lane != MachineDeployment || !c.isHeldBehind(p) {
		return
	}
	if c.skipsControlPlaneSkew(p) || c.isPreflightSkipped(p, "ControlPlaneVersionSkew") {
		return
	}
	consequence := "The pool could neither scale up nor replace unhealthy machines"
	if p.isPinRaised() {
		consequence = "The pool could not finish its upgrade, scale up or replace unhealthy machines"
	}
	f := c.heldPoolFinding(p, "%s would be at %s and the control plane at %s, so Cluster API's preflight check ControlPlaneVersionSkew would block the pool's new Machines. %s", p, c.heldVersionText(p), c.To(), consequence)
	advice := "if the pool's version can still join the cluster, skip that check before the pool needs a new Machine: " + c.skipPreflightAdvice(p)
	if c.failsKubeadmSkew(p) {
		// The annotation also skips the check of kubeadm, whose finding the user may have suppressed.
		advice = "first make the pool's machines install the control plane's version of kubeadm, and then skip that check: " + c.skipPreflightAdvice(p)
	}
	if p.isPinned() {
		advice += ". If you run Cluster API's draft implementation of version pins, pass --profile draft-impl instead"
	} else {
		f.CoveredBy = kubeadmJoin.ID
	}
	out.Report(withAdvice(f, "%s", advice))
})}
