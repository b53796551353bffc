package topology

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

var deferred = Rule{Meta: model.Meta{
	ID: "topology/deferred", Severity: model.Info,
	Title: "An annotation keeps a pool on its old version while the Cluster is upgraded",
	Why: "The annotation defer-upgrade keeps one worker pool on its Kubernetes version when you upgrade the Cluster. " +
		"The annotation hold-upgrade-sequence does the same for its own pool and for all later pools in the list. " +
		"Cluster API refuses any further change of spec.topology.version until these pools have been upgraded.",
	Fix:    "When you are ready to replace the pool's machines, remove the annotation from the entry in spec.topology.workers.",
	Source: "API types and webhooks of Cluster API",
	Fails:  updateExample(cluster("v1.32.1", "md-0+"+wellknown.DeferUpgradeAnnotation), cluster("v1.31.4", "md-0")),
	Passes: updateExample(cluster("v1.32.1", "md-0"), cluster("v1.31.4", "md-0")),
}, Check: eachPool(func(c *Change, p *Pool, out *model.Sink) {
	running, _ := c.runningVersion(p)
	if !c.changesVersion() || !p.isHeldByAnnotation() {
		return
	}
	if version.SameNormalForm(running, c.To()) {
		return
	}
	v, key := p.New.holdingAnnotation()
	f := c.entryFinding(p, v, "%s would stay at %s while the Cluster is upgraded to %s, because the annotation %s%s defers the pool's upgrade", p, c.heldVersionText(p), c.To(), key, p.New.holderSuffix())
	if p.New.holderSuffix() != "" {
		f.Message += ". That annotation also applies to the pools that come later in spec.topology.workers"
	}
	out.Report(withAdvice(f, "remove the annotation when you are ready to upgrade the pool"))
})}
