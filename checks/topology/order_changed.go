package topology

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

var orderChanged = Rule{Meta: model.Meta{
	ID: "topology/order-changed", Severity: model.Info,
	Title: "The order of the Cluster's worker pools changes",
	Why: "Cluster API upgrades worker pools in the order in which spec.topology.workers lists them, except pools that are pinned to their own version. " +
		"Reordering the list replaces no machines now, but it changes the order of the next upgrade.",
	Fix:    "If you did not intend the new order, restore the old order.",
	Source: "webhooks and topology controller of Cluster API",
	Fails:  updateExample(cluster("v1.32.1", "md-1", "md-0"), cluster("v1.32.1", "md-0", "md-1")),
	Passes: updateExample(cluster("v1.32.1", "md-0", "md-1"), cluster("v1.32.1", "md-0", "md-1")),
}, Check: func(c *Change, out *model.Sink) {
	for _, kind := range workerKinds {
		previousIndex := -1
		for _, p := range c.Pools {
			if p.Lane != kind.Lane || !p.existsBeforeAndAfter() {
				continue
			}
			if p.Old.index < previousIndex {
				v := c.New.topology.Get("workers", kind.listField)
				out.Report(c.newFinding(v, "the order of %s changes. That replaces no machines, but the next upgrade of the Cluster would upgrade the pools without a pinned version in the new order", kind.listField))
				return
			}
			previousIndex = p.Old.index
		}
	}
}}
