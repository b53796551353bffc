package topology

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology/plan"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

var headroom = Rule{Meta: model.Meta{
	ID: "pin/headroom", Severity: model.Warning,
	Title:  "A pin or a deferral blocks the next upgrade",
	Why:    "The topology can be three minors above a pin. At that limit, the next minor upgrade is refused until the pin is raised. One minor before the limit, the severity is info. A deferred pool blocks every further version change until it has caught up.",
	Fix:    "Raise the pin, or remove the annotation, before the next upgrade.",
	Source: "Cluster API proposal 20260706 (worker version pinning), Risks and Mitigations",
	Fails:  updateExample(cluster("v1.34.0", "md-0@v1.31.0"), cluster("v1.33.0", "md-0@v1.31.0")),
	Passes: updateExample(cluster("v1.33.1", "md-0@v1.32.0"), cluster("v1.33.0", "md-0@v1.32.0")),
	CEL: celForEachPinnedPool("p.pin != '' && variables.toMinor - p.minor == 3 && !"+celLeftBehind+" && !"+celSkewed,
		"'at ' + p.pin + ' it leaves no room above ' + variables.to + ': the next minor upgrade is refused until the pin is raised'"),
}, Check: eachPool(func(c *Change, p *Pool, out *model.Sink) {
	if p.isHeldByAnnotation() && c.isHeldBehind(p) {
		if c.changesVersion() && !version.SameNormalForm(c.heldVersion(p), c.From()) {
			return // this change is already that next upgrade, and another rule refuses it
		}
		f := c.heldPoolFinding(p, "%s, deferred at %s, leaves no room: any version after %s is refused until the pool has caught up", p, c.heldVersion(p), c.To())
		out.Report(withAdvice(f, "%s before the next upgrade", p.catchUpAdvice(c.To().MinorString())))
		return
	}

	if !p.isPinned() {
		return
	}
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
		f := c.pinFinding(p, "%s at %s leaves no room: the topology can go to %s at most, so the next minor upgrade is refused until the pin is raised", p, p.pin, highestMinor)
		out.Report(withAdvice(f, "raise the pin to at least %s before %s", version.MinorOf(major, minor+1-version.MaxSkew), version.MinorOf(major, minor+1)))
	case 1:
		f := c.pinFinding(p, "%s at %s leaves room for one minor: the topology can go to %s at most", p, p.pin, highestMinor)
		f.Severity = model.Info
		out.Report(withAdvice(f, "raise the pin to at least %s before %s", version.MinorOf(major, minor+2-version.MaxSkew), version.MinorOf(major, minor+2)))
	}
})}
