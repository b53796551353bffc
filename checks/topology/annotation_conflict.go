package topology

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

var annotationConflict = Rule{Meta: model.Meta{
	ID: "pin/annotation-conflict", Severity: model.Error, Assumes: model.AssumesTables, RefusedBy: model.RefusedByTopology,
	Title: "A pinned pool also has an annotation that defers its upgrade",
	Why: aboutPins +
		"The annotations defer-upgrade and hold-upgrade-sequence are meant for pools without a pin. The draft implementation of pins refuses a Cluster in which a pinned pool has one of these annotations. " +
		"An earlier pool in the list may have hold-upgrade-sequence if that pool has no pin. The annotation then has no effect on the pinned pool.",
	Fix:    "Remove the annotation from the entry of the pinned pool in spec.topology.workers.",
	Source: "Cluster API proposal 20260706 (worker version pinning)",
	Fails:  updateExample(cluster("v1.34.0", "md-0@v1.33.0+"+wellknown.DeferUpgradeAnnotation), cluster("v1.34.0", "md-0@v1.33.0")),
	Passes: updateExample(cluster("v1.34.0", "md-0@v1.33.0"), cluster("v1.34.0", "md-0@v1.33.0")),
	CEL:    celForEachPinnedPool("p.pin != '' && p.keeper != ''", "'it is pinned to ' + p.pin + ' and carries ' + p.keeper + ': they cannot be combined'"),
}, Check: eachPool(func(c *Change, p *Pool, out *model.Sink) {
	if !p.isPinned() || !p.New.defersOrHolds() {
		return
	}
	v, key := p.New.holdingAnnotation()
	out.Report(withAdvice(c.entryFinding(p, v, "%s is pinned to %s and also has the annotation %s, which is not allowed on a pinned pool", p, p.pin, key), "remove the annotation from the pool's entry in the Cluster"))
})}
