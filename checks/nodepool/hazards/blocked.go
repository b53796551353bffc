package hazards

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
)

var blocked = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/blocked", Severity: model.Error,
	Title:  "A failing condition stops the operator from reconciling the pool",
	Why:    "Reconciliation stops at this condition, so no secrets are maintained and nothing rolls. Conditions that the operator evaluates later are stale. A HostedCluster that does not exist has the same effect, and gives a warning.",
	Fix:    "Fix the cause given in the condition's reason and message.",
	Source: "HyperShift NodePool conditions that end the reconcile",
	Fails: example("", samplePool, "  conditions:\n", "  conditions:\n"+
		conditionItem("ValidReleaseImage", "False", "ValidationFailed", "failed to look up release image")),
	Passes: example("", samplePool),
}, Check: unlessEnded(func(p *nodepool.Pool, out *model.Sink) {
	for _, stop := range p.Health().Ruled(health.OperatorReconcile) {
		f := p.Health().Finding(stop, stop.Message)
		f.Subject = stop.Condition.Type
		switch block, _ := p.Blocked(); {
		case f.Subject == "":
			f.Severity = model.Warning // the operator has not said so: it follows from what the input lacks
		case stop.Advisory:
			f.Message += ": the pool was edited since"
		case block.Ahead: // predicted, and not yet reported by the operator
			f.Message += ": the pool is not reconciled until the release is reverted"
		default:
			f.Message += ": later conditions are stale"
		}

		for _, later := range p.Conditions.Blocking() {
			if later.Type != f.Subject {
				f.Related = append(f.Related, relatedAt(p.Object, later.Value, later.Type, "is False as well, but may be stale: "+later.Summary()))
			}
		}
		out.Report(f)
	}
})}
