package topology

import (
	"cmp"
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

// bootstrapKind is the kind of template that Machines of a pool are made with,
// empty when neither the object nor the class tells.
func (c *Change) bootstrapKind(p *Pool) string {
	if p.worker != nil {
		if kind := p.worker.Get("spec", "template", "spec", "bootstrap", "configRef", "kind").Text(); kind != "" {
			return kind
		}
	}
	if c.class == nil {
		return ""
	}
	return c.class.bootstrapKind(p.Lane, p.entry().class)
}

// skips reports whether an annotation switches a preflight check off for the
// Machines of a pool.
func (c *Change) skips(p *Pool, check string) bool {
	if c.Gates.off(PreflightGate) {
		return true
	}
	for item := range strings.SplitSeq(c.skipped(p), ",") {
		if item = strings.TrimSpace(item); item == check || item == "All" {
			return true
		}
	}
	return false
}

// skipped joins the lists of skipped checks that reach the Machines of a pool. A deferred
// pool keeps those that it had.
func (c *Change) skipped(p *Pool) string {
	var observed string
	if p.worker != nil {
		observed, _ = p.worker.Annotation(skipPreflight)
	}
	entry, class := p.entry(), c.class
	if p.keptBack() {
		if p.worker != nil {
			return observed
		}
		entry, class = p.Old, cmp.Or(c.oldClass, c.class)
	}
	texts := observed + "," + entry.annotation(skipPreflight).Text()
	if class != nil {
		texts += "," + class.annotation(p.Lane, entry.class, skipPreflight)
	}
	return texts
}

var preflightBlocksScale = Rule{Meta: model.Meta{
	ID: "pin/preflight-blocks-scale", Severity: model.Warning,
	Title: "A preflight check stops new Machines of a pinned or deferred pool",
	Why: "ControlPlaneVersionSkew compares a MachineSet with the control plane as text, so every pool that differs, even by a patch, gets no new Machine: no scaling up, no remediation. " +
		"During an upgrade ControlPlaneIsStable stops it as well. The draft implementation skips the first check for pins.",
	Fix:    "Skip the check for this pool with the annotation " + skipPreflight + ". A deferred pool gets no updates, so set it before the upgrade.",
	Source: "webhooks and topology controller of Cluster API",
	Fails:  update(cluster("v1.31.5", "md-0@v1.31.4"), cluster("v1.31.4", "md-0@v1.31.4")),
	Passes: update(cluster("v1.31.4", "md-0@v1.31.4"), cluster("v1.31.4", "md-0@v1.31.4")),
}, Check: eachPool(func(c *Change, p *Pool, out *model.Sink) {
	if p.Lane != MachineDeployment || !c.behind(p) {
		return
	}
	if c.skipsControlPlaneSkew(p) || c.skips(p, "ControlPlaneVersionSkew") {
		return
	}
	what := "no scaling up, no remediation"
	if p.raised() {
		what = "the rollout to this pin stops as well, and so do scaling up and remediation"
	}
	f := c.findHeld(p, "with a control plane at %s the preflight check ControlPlaneVersionSkew stops new Machines of %s at %s: %s", c.To(), p, c.heldAt(p), what)
	out.Report(fix(f, "before the pool scales, or rolls to any version below the control plane's, have Cluster API skip that check: %s", c.howToSkip(p, "ControlPlaneVersionSkew")))
})}

var machinePoolNoPreflight = Rule{Meta: model.Meta{
	ID: "pin/machine-pool-no-preflight", Severity: model.Warning,
	Title:  "A MachinePool does not wait for the control plane",
	Why:    "MachinePools have no preflight checks: a raised pin rolls immediately, even if the control plane is still upgrading, so workers can become newer than the control plane.",
	Fix:    "Raise the pin only when the control plane runs the version.",
	Source: "Cluster API issue 12732",
	Fails:  update(cluster("v1.32.1", "mp-0@v1.32.1"), cluster("v1.32.1", "mp-0@v1.31.4")),
	Passes: update(cluster("v1.32.1", "mp-0@v1.31.4"), cluster("v1.32.1", "mp-0@v1.31.4")),
}, Check: eachPool(func(c *Change, p *Pool, out *model.Sink) {
	if p.Lane == MachinePool && p.raised() {
		f := c.findPin(p, "%s rolls to %s at once: no preflight check waits for the control plane", p, p.pin)
		out.Report(fix(f, "raise the pin only when the control plane runs %s", p.pin))
	}
})}

var inPlaceMinor = Rule{Meta: model.Meta{
	ID: "pin/inplace-minor", Severity: model.Info,
	Title:  "A raised pin may be applied in place",
	Why:    "With an in-place updater the rules are the same, the pool counts as rolling until every kubelet reports the new version, and Kubernetes requires a drain before a minor upgrade of a kubelet.",
	Fix:    "Make sure that the updater drains.",
	Source: "webhooks and topology controller of Cluster API",
	Fails:  update(cluster("v1.32.1", "md-0@v1.32.1"), cluster("v1.32.1", "md-0@v1.31.4"), updater),
	Passes: update(cluster("v1.32.1", "md-0@v1.31.5"), cluster("v1.32.1", "md-0@v1.31.4"), updater),
}, Check: eachPool(func(c *Change, p *Pool, out *model.Sink) {
	if c.inPlace && p.raised() && p.pin.Minor() != p.oldPin.Minor() {
		out.Report(c.findPin(p, "an in-place updater is registered: if it updates %s from %s to %s, nodes must be drained for the new minor, "+
			"and the pool rolls until every kubelet reports it", p, p.oldPin, p.pin))
	}
})}

const updater = `apiVersion: runtime.cluster.x-k8s.io/v1beta2
kind: ExtensionConfig
metadata:
  name: updater
status:
  handlers:
  - name: can-update-machine.updater
    requestHook: {apiVersion: hooks.runtime.cluster.x-k8s.io/v1alpha1, hook: CanUpdateMachine}
`
