package hazards

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

var blocked = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/blocked", Severity: model.Error,
	Title: "A failing condition stops the HyperShift operator from reconciling a NodePool",
	Why: "The HyperShift operator validates a NodePool step by step, and stops at the first condition that fails. " +
		"Until the cause is fixed, no change reaches the nodes, the Secrets that new machines boot from are not refreshed, and the NodePool's other conditions may be out of date. " +
		"The operator also stops if the NodePool's HostedCluster does not exist, which this rule reports as a warning. " +
		"A NodePool normally waits while its HostedCluster starts, or upgrades to the same minor version, so such a wait is only informational until it exceeds its time limit.",
	Fix:    "Fix the cause that the reason and the message of the condition describe. The operator then continues by itself.",
	Source: "HyperShift NodePool conditions that end the reconcile",
	Fails: example("", samplePool, "  conditions:\n", "  conditions:\n"+
		conditionItem("ValidReleaseImage", "False", "ValidationFailed", "failed to look up release image")),
	Passes: example("", samplePool),
}, Check: unlessDeletingOrUnsupported(func(p *nodepool.Pool, out *model.Sink) {
	for _, stop := range p.Health().Ruled(health.OperatorReconcile) {
		f := p.Health().Finding(stop, stop.Message)
		f.Subject = stop.Condition.Type
		wait, awaitsUpgrade := faultAwaitingUpgrade(p)
		switch block, _ := p.Blocked(); {
		case f.Subject == "":
			f.Severity = model.Warning // the operator has not said so: it follows from what the input lacks
		case stop.Condition.AwaitsHostedCluster() && !health.IsOverdue(p.Health(), stop.Step, stop.Condition):
			f = asNormalWait(f)
		case awaitsUpgrade && !health.IsOverdue(p.Health(), wait.Step, wait.Condition):
			f.Message = "the HyperShift operator accepts the pool's release only when the control plane has finished its upgrade"
			f = asNormalWait(f)
		case awaitsUpgrade && wait.AwaitedUpgrade.Completed.IsZero():
			f.Message += "; no change reaches the nodes until the control plane has finished its upgrade, which is overdue"
			f.Fix = &model.Fix{Description: "check the conditions of HostedCluster " + p.ClusterName + " to see why its upgrade does not finish"}
		case stop.Advisory:
			f.Message += "; the NodePool has been edited since, so the next reconcile may succeed"
		case block.Ahead: // predicted, and not yet reported by the operator
			f.Message += "; no change reaches the nodes until you revert spec.release.image"
		default:
			f.Message += "; no change reaches the nodes until you fix this, and the NodePool's other conditions may be out of date"
		}

		for _, later := range p.Conditions.Blocking() {
			if later.Type != f.Subject {
				f.Related = append(f.Related, relatedAt(p.Object, later.Value, later.Type, "is False as well, but may be out of date: "+later.Summary()))
			}
		}
		out.Report(f)
	}
})}

// faultAwaitingUpgrade finds the refusal of a release that the control plane is being upgraded to.
func faultAwaitingUpgrade(p *nodepool.Pool) (health.Fault, bool) {
	return lists.Find(p.Health().Faults, func(f health.Fault) bool { return f.AwaitedUpgrade != nil })
}
