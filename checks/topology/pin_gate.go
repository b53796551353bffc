package topology

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

var featureGate = Rule{Meta: model.Meta{
	ID: "pin/feature-gate", Severity: model.Error,
	Title:  "A pin is edited while the feature gate is off",
	Why:    "With " + PinningGate + " off, which is its default, the webhook refuses every change of a pin and still allows other edits. The draft implementation instead refuses every update that keeps a pin, and allows its removal.",
	Fix:    "Enable the feature gate in the controllers, or leave the pin as it is.",
	Source: "Cluster API proposal 20260706 (worker version pinning), Behavior and Test Plan",
	Fails:  unpinning(update(cluster("v1.32.0", "md-0@v1.32.0"), cluster("v1.32.0", "md-0"))),
	Passes: update(cluster("v1.32.0", "md-0@v1.32.0"), cluster("v1.32.0", "md-0")),
}, Check: func(c *Change, out *model.Sink) {
	on, known := c.Gates.state(PinningGate)
	changesPinnedCluster := c.pins() && c.Kind != Unchanged
	if !known && changesPinnedCluster {
		out.Skip(c.lacksGate())
	}
	if !known || on {
		return
	}
	if c.mustUnpin() {
		c.refuseKeptPins(out)
		return
	}

	for _, p := range c.Pools {
		if p.pinEdited() {
			f := c.findPin(p, "the pin of %s cannot change while the feature gate %s is off: re-enable the gate", p, PinningGate)
			out.Report(fix(f, "enable %s in the controllers, or leave the pin as it is", PinningGate))
		}
	}
}}

func (c *Change) refuseKeptPins(out *model.Sink) {
	if !c.writesCluster() {
		return
	}
	for _, p := range lists.Filter(c.Pools, (*Pool).pinned) {
		f := c.findPin(p, "the Cluster cannot be written with a pin on %s while the feature gate %s is off: re-enable the gate", p, PinningGate)
		out.Report(fix(f, "enable %s in the controllers, or remove the pin, which takes the pool to the topology version", PinningGate))
	}
}

var gateOffWithPins = Rule{Meta: model.Meta{
	ID: "pin/gate-off-with-pins", Severity: model.Warning,
	Title:  "The Cluster has pins while the feature gate is off",
	Why:    "Builds of Cluster API differ in whether they still honor existing pins and accept other edits. A pinned pool may be upgraded with the topology.",
	Fix:    "Re-enable the feature gate, or unpin before disabling it.",
	Source: "Cluster API proposal 20260706 (worker version pinning)",
	Fails:  unpinning(update(cluster("v1.32.1", "md-0@v1.31.4"), cluster("v1.31.4", "md-0@v1.31.4"))),
	Passes: update(cluster("v1.32.1", "md-0@v1.31.4"), cluster("v1.31.4", "md-0@v1.31.4")),
}, Check: func(c *Change, out *model.Sink) {
	if !c.Gates.off(PinningGate) || c.creates() {
		return
	}
	pinned := c.named((*Pool).wasPinned)
	if len(pinned) == 0 {
		return
	}
	if c.mustUnpin() {
		if !c.writesCluster() {
			f := c.find(c.New.topology.Get("workers"), "the feature gate %s is off while pins exist (%s): they still hold, but any update that keeps them is refused", PinningGate, names(pinned))
			out.Report(fix(f, "re-enable the feature gate, or unpin with the next update"))
		}
		return
	}

	if c.Kind != Unchanged {
		out.Skip(model.NotEvaluated{
			ID: noGate, How: "enable the feature gate, or try the change in a test environment of the same build",
			Because: "whether existing pins hold while the feature gate " + PinningGate + " is off depends on the build",
		})
	}
	f := c.find(c.New.topology.Get("workers"), "the feature gate %s is off while pins exist (%s): whether they hold depends on the build", PinningGate, names(pinned))
	out.Report(fix(f, "re-enable the feature gate, or unpin before disabling it"))
}}

var pinSyntax = Rule{Meta: model.Meta{
	ID: "pin/syntax", Severity: model.Error,
	Title:  "A pin is not a valid version",
	Why:    "A pin needs its \"v\" prefix, which is not added automatically, and a complete semantic version. An empty string does not unpin: the CRD refuses it.",
	Fix:    "Write a complete version such as v1.32.1, or remove the key to unpin.",
	Source: "Cluster API proposal 20260706 (worker version pinning)",
	Fails:  creation(cluster("v1.34.0", "md-0@v1.34")),
	Passes: creation(cluster("v1.34.0", "md-0@v1.34.0")),
	CEL:    eachPinned("p.set && p.pin == ''", `'the pin "' + p.text + '" is not a valid version: write a complete version such as v1.32.1, or remove the key to unpin'`),
}, Check: eachPool(func(c *Change, p *Pool, out *model.Sink) {
	if c.Profile == Released {
		return
	}
	if p.New == nil || !p.New.pin.malformed() {
		return
	}
	w := p.New.pin
	f := fix(c.findPin(p, "the pin %s of %s is not a valid version: %s", quoted(w.Value), p, w.problem), "write a complete version such as v1.32.1")
	if w.Text() == "" {
		f = fix(f, "remove the key to leave the pool without a pin")
	}
	out.Report(f)
})}

var pinNull = Rule{Meta: model.Meta{
	ID: "pin/null-value", Severity: model.Info,
	Title:  "A pin is null",
	Why:    "The API server treats null as absent, which a reader may not expect: the pool is not pinned, and a pin that it had is removed.",
	Fix:    "Remove the key.",
	Source: "API types and webhooks of Cluster API",
	Fails:  creation(cluster("v1.34.0", "md-0@null")),
	Passes: creation(cluster("v1.34.0", "md-0")),
}, Check: eachPool(func(c *Change, p *Pool, out *model.Sink) {
	if c.Profile == Released {
		return
	}
	if p.New != nil && p.New.pin.Null() {
		out.Report(fix(c.findPin(p, "the pin of %s is null, which counts as absent", p), "remove the key"))
	}
})}
