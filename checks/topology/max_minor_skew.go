package topology

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/plural"
)

var maxMinorSkew = Rule{Meta: model.Meta{
	ID: "pin/max-minor-skew", Severity: model.Error, Assumes: model.AssumesNothing, RefusedBy: model.RefusedByTopology, ChecksSkew: true,
	Title: "A pinned or deferred pool is further behind than --max-minor-skew allows",
	Why: "A worker pool stays behind its control plane if the pool is pinned to its own version, or if an annotation defers its upgrade. " +
		"Kubernetes allows a difference of three minor versions, and --max-minor-skew lets you set a stricter limit. With --max-minor-skew 0, only the patch version may differ.",
	Fix:    "Raise the pool's pinned version, or remove the annotation that defers its upgrade. Alternatively, do not raise spec.topology.version.",
	Source: "Cluster API issue 12466",
	Fails:  withFlag(updateExample(cluster("v1.32.1", "md-0@v1.31.4"), cluster("v1.32.1", "md-0@v1.31.4")), "--max-minor-skew 0"),
	Passes: withFlag(updateExample(cluster("v1.32.1", "md-0@v1.31.4"), cluster("v1.32.1", "md-0@v1.31.4")), "--max-minor-skew 1"),
}, Check: eachPool(func(c *Change, p *Pool, out *model.Sink) {
	if c.MaxMinorSkew == nil || c.To().IsZero() {
		return
	}
	heldVersion := c.heldVersion(p)
	if !c.isHeldBehind(p) || version.Skew(c.To(), heldVersion) <= *c.MaxMinorSkew {
		return
	}
	f := c.heldPoolFinding(p, "%s would be at %s, %s behind the control plane at %s, but the limit is %d (maxMinorSkew or --max-minor-skew)",
		p, c.heldVersionText(p), plural.Count(version.Skew(c.To(), heldVersion), "minor version"), c.To(), *c.MaxMinorSkew)
	out.Report(withAdvice(f, "%s", c.maxMinorSkewAdvice(p)))
})}

// maxMinorSkewAdvice never raises a pin above the version that the control plane has before the change.
func (c *Change) maxMinorSkewAdvice(p *Pool) string {
	oldestMinor := c.To().Minor() - *c.MaxMinorSkew
	switch {
	case !p.isPinned(), !c.changesVersion(), oldestMinor <= c.From().Minor():
		return p.catchUpAdvice(version.MinorOf(c.To().Major(), oldestMinor))
	case *c.MaxMinorSkew == 0:
		return "once the pool runs " + c.From().String() + ", remove its pin in a separate change, so that the pool is upgraded with the Cluster"
	}
	return "upgrade the Cluster by one minor version at a time, and raise the pin to the Cluster's version before each upgrade"
}
