package topology

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology/plan"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

var headroom = Rule{Meta: model.Meta{
	ID: "pin/headroom", Severity: model.Warning,
	Title: "A pinned or deferred pool blocks the next upgrade of the Cluster",
	Why: aboutPins +
		"The Cluster's version may be at most three minor versions above a pin. At that limit, Cluster API refuses the next minor upgrade of the Cluster until you raise the pin. " +
		"If the pin still allows one more minor upgrade of the Cluster, the finding has the severity info instead of warning. " +
		"A pool can also stay behind because of the annotation defer-upgrade or hold-upgrade-sequence. Such a deferred pool blocks every further change of the Cluster's version until the pool has been upgraded.",
	Fix:    "Before the next upgrade of the Cluster, raise the pool's pin, or remove the annotation that defers the pool's upgrade.",
	Source: "Cluster API proposal 20260706 (worker version pinning), Risks and Mitigations",
	Fails:  updateExample(cluster("v1.34.0", "md-0@v1.31.0"), cluster("v1.33.0", "md-0@v1.31.0")),
	Passes: updateExample(cluster("v1.33.1", "md-0@v1.32.0"), cluster("v1.33.0", "md-0@v1.32.0")),
	CEL: celForEachPinnedPool("p.pin != '' && variables.toMinor - p.minor == 3 && !"+celLeftBehind+" && !"+celSkewed(),
		"'the pin ' + p.pin + ' is 3 minor versions behind ' + variables.to + ': the next minor upgrade is refused until the pin is raised'"),
}, Check: eachPool(func(c *Change, p *Pool, out *model.Sink) {
	switch {
	case p.isHeldByAnnotation() && c.isHeldBehind(p):
		c.reportBlockingDeferral(p, out)
	case p.isPinned():
		c.reportPinNearSkewLimit(p, out)
	}
})}

func (c *Change) reportBlockingDeferral(p *Pool, out *model.Sink) {
	wasAlreadyBehind := !version.SameNormalForm(c.heldVersion(p), c.From())
	if c.changesVersion() && wasAlreadyBehind {
		return // this change is already that next upgrade, and another rule refuses it
	}
	if c.mayAlreadyBeBehind(p) {
		f := c.heldPoolFinding(p, "the upgrade of %s was already deferred, so Cluster API refuses this change if the pool is still behind %s. Otherwise it would refuse any further upgrade of the Cluster until the pool runs %s", p, c.From(), c.To())
		out.Report(withAdvice(f, "check the pool's version with --base live. If the pool is behind, %s in a separate change, and let the pool finish its upgrade first", p.catchUpAdvice(c.From().MinorString())))
		return
	}
	f := c.heldPoolFinding(p, "the upgrade of %s is deferred at %s, so Cluster API would refuse any further upgrade of the Cluster until the pool also runs the Cluster's version, %s", p, c.heldVersion(p), c.To())
	out.Report(withAdvice(f, "%s before the next upgrade of the Cluster", p.catchUpAdvice(c.To().MinorString())))
}

// reportPinNearSkewLimit reports a pin that allows at most one more minor upgrade. A pin of v1.31.0 allows
// one more if the Cluster's new version is v1.33, and none at v1.34. Beyond that, the skew rules refuse it.
func (c *Change) reportPinNearSkewLimit(p *Pool, out *model.Sink) {
	if c.To().IsZero() || !version.SameMajor(p.pin, c.To()) {
		return
	}

	minorsLeft := plan.Headroom(c.To(), p.pin)
	if minorsLeft > 1 {
		return
	}

	major, minor := c.To().Major(), c.To().Minor()
	highestMinor := version.MinorOf(major, p.pin.Minor()+version.MaxSkew)
	switch minorsLeft {
	case 0:
		f := c.pinFinding(p, "%s is pinned to %s, and may be at most 3 minor versions behind the control plane. This limits the Cluster to %s, so Cluster API would refuse the next minor upgrade until you raise the pin", p, p.pin, highestMinor)
		out.Report(withAdvice(f, "raise the pin to at least %s before you upgrade the Cluster to %s", version.MinorOf(major, minor+1-version.MaxSkew), version.MinorOf(major, minor+1)))
	case 1:
		f := c.pinFinding(p, "%s is pinned to %s, and may be at most 3 minor versions behind the control plane. This allows only one more minor upgrade of the Cluster, to %s", p, p.pin, highestMinor)
		f.Severity = model.Info
		out.Report(withAdvice(f, "raise the pin to at least %s before you upgrade the Cluster to %s", version.MinorOf(major, minor+2-version.MaxSkew), version.MinorOf(major, minor+2)))
	}
}
