package topology

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

var stallsBehind = Rule{Meta: model.Meta{
	ID: "rollout/stalls-behind", Severity: model.Warning,
	Title: "A paused or OnDelete pool blocks the upgrade of later pools",
	Why: "Cluster API does not replace the machines of a pool that is paused or has the strategy OnDelete, but treats the pool as upgrading until all its Machines have the new version. " +
		"The Cluster's annotation " + wellknown.UpgradeConcurrencyAnnotation + " limits how many pools upgrade at a time, by default to one. The pools that come later in spec.topology.workers therefore do not start their upgrade. " +
		"In an upgrade over several minor versions, the control plane waits too.",
	Fix: "To let the other pools upgrade, move the pool to the end of its list in spec.topology.workers, or raise the upgrade-concurrency annotation. " +
		"Alternatively, annotate the pool's entry with " + wellknown.DeferUpgradeAnnotation + " until you can replace its machines.",
	Source: "topology controller of Cluster API v1.14.2",
	Fails:  updateExample(cluster("v1.32.1", "md-0+"+wellknown.PausedAnnotation, "md-1"), cluster("v1.31.4", "md-0", "md-1"), classYAML(sampleClass)),
	Passes: updateExample(cluster("v1.32.1", "md-1", "md-0+"+wellknown.PausedAnnotation), cluster("v1.31.4", "md-0", "md-1"), classYAML(sampleClass)),
}, Check: eachPool(func(c *Change, p *Pool, out *model.Sink) {
	stall := c.plan.Stall
	if stall == nil || !stall.Manual {
		return
	}
	if firstBlocker := stall.Pools[0]; p.String() == firstBlocker.String() {
		v, reason := c.manualReplacement(p)
		f := c.newFinding(v, "%s is %s, so its upgrade would not finish until you replace its machines yourself. That would block the upgrade of %s", p, reason, abbreviateNames(stall.Waiting))
		if !v.Present() || c.New.At(v).File == "" {
			f.Position = c.New.At(p.New.Value)
		}
		out.Report(withAdvice(f, "to let the other pools upgrade, move the pool to the end of its list in the Cluster, raise the Cluster's annotation %s, or annotate the pool's entry with %s", wellknown.UpgradeConcurrencyAnnotation, wellknown.DeferUpgradeAnnotation))
	}
})}
