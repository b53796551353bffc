package topology

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

var annotationConflict = Rule{Meta: model.Meta{
	ID: "pin/annotation-conflict", Severity: model.Error,
	Title:  "A pinned pool also has a defer or hold annotation",
	Why:    "defer-upgrade and hold-upgrade-sequence apply to unpinned pools; the draft implementation refuses them on a pinned one. A hold on an earlier entry without a pin is fine and does not hold a pinned pool.",
	Fix:    "Remove the annotation from the pinned entry.",
	Source: "Cluster API proposal 20260706 (worker version pinning)",
	Fails:  updateExample(cluster("v1.34.0", "md-0@v1.33.0+"+wellknown.DeferUpgradeAnnotation), cluster("v1.34.0", "md-0@v1.33.0")),
	Passes: updateExample(cluster("v1.34.0", "md-0@v1.33.0"), cluster("v1.34.0", "md-0@v1.33.0")),
	CEL:    celForEachPinnedPool("p.pin != '' && p.keeper != ''", "'it is pinned to ' + p.pin + ' and carries ' + p.keeper + ': they cannot be combined'"),
}, Check: eachPool(func(c *Change, p *Pool, out *model.Sink) {
	if !p.isPinned() || !p.New.defersOrHolds() {
		return
	}
	v, key := p.New.holdingAnnotation()
	out.Report(withAdvice(c.entryFinding(p, v, "%s is pinned to %s and carries the annotation %s: they cannot be combined", p, p.pin, key), "remove the annotation"))
})}
