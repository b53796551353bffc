package topology

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

var orderChanged = Rule{Meta: model.Meta{
	ID: "topology/order-changed", Severity: model.Info,
	Title:  "The pools are reordered",
	Why:    "Unpinned pools are upgraded in list order, so this changes the sequence of the next upgrade. Nothing rolls now.",
	Fix:    "None if the new order is intended.",
	Source: "webhooks and topology controller of Cluster API",
	Fails:  updateExample(cluster("v1.32.1", "md-1", "md-0"), cluster("v1.32.1", "md-0", "md-1")),
	Passes: updateExample(cluster("v1.32.1", "md-0", "md-1"), cluster("v1.32.1", "md-0", "md-1")),
}, Check: func(c *Change, out *model.Sink) {
	for _, kind := range workerKinds {
		previousIndex := -1
		for _, p := range c.Pools {
			if p.Lane != kind.Lane || !p.existsOnBothSides() {
				continue
			}
			if p.Old.index < previousIndex {
				v := c.New.topology.Get("workers", kind.listField)
				out.Report(c.newFinding(v, "the order of %s changed: this rolls nothing, but the next upgrade rolls unpinned pools in the new order", kind.listField))
				return
			}
			previousIndex = p.Old.index
		}
	}
}}
