package topology

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

var notHeld = Rule{Meta: model.Meta{
	ID: "pin/not-held", Severity: model.Info,
	Title:  "A hold on an earlier entry does not hold a pinned pool",
	Why:    "hold-upgrade-sequence holds every later entry in its list, except pinned ones, which follow only their pin.",
	Fix:    "None. To hold the pool, leave its pin unchanged.",
	Source: "Cluster API proposal 20260706 (worker version pinning)",
	Fails:  updateExample(cluster("v1.32.1", "md-0+"+wellknown.HoldUpgradeSequenceAnnotation, "md-1@v1.32.1"), cluster("v1.32.1", "md-0+"+wellknown.HoldUpgradeSequenceAnnotation, "md-1@v1.31.4")),
	Passes: updateExample(cluster("v1.32.1", "md-0+"+wellknown.HoldUpgradeSequenceAnnotation, "md-1@v1.31.4"), cluster("v1.32.1", "md-0+"+wellknown.HoldUpgradeSequenceAnnotation, "md-1@v1.31.4")),
}, Check: eachPool(func(c *Change, p *Pool, out *model.Sink) {
	if !p.isPinned() || p.New.heldBy == nil {
		return
	}
	if p.New.heldBy.pin.isValid() {
		return // annotationConflict refuses that hold
	}
	if !c.changesVersion() && !p.isPinEdited() {
		return
	}

	key := wellknown.HoldUpgradeSequenceAnnotation
	v := p.New.heldBy.annotation(key)
	f := c.pinFinding(p, "%s is pinned, so the annotation %s of %s/%s does not hold it", p, key, p.Lane, p.New.heldBy.name)
	f.Related = []model.Related{{Position: c.New.At(v), Message: "the hold"}}
	out.Report(f)
})}
