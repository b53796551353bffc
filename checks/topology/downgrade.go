package topology

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

var pinDowngrade = Rule{Meta: model.Meta{
	ID: pinDowngradeID, Severity: model.Error, Assumes: model.AssumesState, RefusedBy: model.RefusedByTopology,
	Title: "A pool's pinned version is lowered",
	Why: aboutPins +
		"Cluster API refuses to lower a pin, because that would downgrade the pool's nodes. " +
		"Pre-releases count in the comparison, so v1.32.0-rc.1 is lower than v1.32.0. Numeric build suffixes count too, but text suffixes such as +rke2r1 have no order.",
	Fix:    "Keep the pool's version as it was, or set a newer version.",
	Source: "Cluster API proposal 20260706 (worker version pinning), Behavior",
	Fails:  updateExample(cluster("v1.32.0", "md-0@v1.31.0"), cluster("v1.32.0", "md-0@v1.32.0")),
	Passes: updateExample(cluster("v1.32.0", "md-0@v1.32.0"), cluster("v1.32.0", "md-0@v1.32.0")),
	CEL:    celForEachPinnedPool("p.down", "'the pin goes down from ' + p.old + ' to ' + p.pin"),
}, Check: eachPool(func(c *Change, p *Pool, out *model.Sink) {
	if p.isPinChanged() && version.Older(p.pin, p.oldPin, version.BuildTags) {
		out.Report(withAdvice(c.pinFinding(p, "the pinned version of %s cannot be lowered from %s to %s", p, p.oldPin, p.pin), "keep the pool pinned to %s, or pin it to a newer version", p.oldPin))
	}
})}
