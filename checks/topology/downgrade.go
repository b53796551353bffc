package topology

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

var pinDowngrade = Rule{Meta: model.Meta{
	ID: pinDowngradeID, Severity: model.Error,
	Title:  "A pin is lowered",
	Why:    "A pin cannot be lowered. Pre-releases and numeric build identifiers count in the comparison; other build identifiers have no order.",
	Fix:    "Keep the pin, or raise it.",
	Source: "Cluster API proposal 20260706 (worker version pinning), Behavior",
	Fails:  updateExample(cluster("v1.32.0", "md-0@v1.31.0"), cluster("v1.32.0", "md-0@v1.32.0")),
	Passes: updateExample(cluster("v1.32.0", "md-0@v1.32.0"), cluster("v1.32.0", "md-0@v1.32.0")),
	CEL:    celForEachPinnedPool("p.down", "'the pin goes down from ' + p.old + ' to ' + p.pin"),
}, Check: eachPool(func(c *Change, p *Pool, out *model.Sink) {
	if p.isPinChanged() && version.Older(p.pin, p.oldPin, version.BuildTags) {
		out.Report(withAdvice(c.pinFinding(p, "the pin of %s goes down from %s to %s", p, p.oldPin, p.pin), "keep %s, or raise the pin", p.oldPin))
	}
})}
