package machinepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func poolScalingPolicy() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "pool/scaling-policy", Severity: model.Info,
			Title: "Nothing in the module scales the pool while autoscaling is on",
			Why: "If a MachinePool has autoscaler annotations, the Cluster API Terraform provider (CAPTF) sets var.autoscaling.enabled, and " +
				"expects the module to configure the cloud's own autoscaling. The Kubernetes Cluster Autoscaler does not scale these pools " +
				"through Cluster API. Without a scaling policy in the module, the scaling group therefore keeps its size under any load.",
			Fix: "While var.autoscaling.enabled is true, create a scaling policy, a schedule or an autoscaler resource for the scaling group. If " +
				"something outside the module scales the group, you can ignore this finding.",
			Source: "CAPTF MachinePool role, autoscaling (input)",
			Fails:  model.Example{Args: lintArgs, Files: awsPool("= var.autoscaling.enabled ? 1 : 0", "= 0")},
		},
		Check: eachPoolResource(func(in *Input, pool *flow.Node, out *model.Sink) {
			group := in.groupWhileAutoscaled(pool)
			if group == nil {
				return
			}
			if typeFacts(group).Scaling == nil || in.mayBeScaled(group) {
				return
			}
			by := typeFacts(group).Scaling.By
			f := newFinding(group.Resource().Block.DefRange(), group.Address(), "while autoscaling is on, nothing in the module scales %s, "+
				"so the pool keeps its size under any load", group.Address())
			out.Report(withAdvice(f, "add "+by+", so that the group is scaled while var.autoscaling.enabled is true"))
		}),
	}
}

// mayBeScaled reports whether a setting of the group, a scaler, or something that lint cannot look into
// (an unknown resource type or a remote module) can change its size while autoscaling is on.
func (in *Input) mayBeScaled(group *flow.Node) bool {
	for _, need := range typeFacts(group).Scaling.AnyOf {
		if group.Meets(need) != flow.No {
			return true
		}
	}
	view := in.flowAssuming(autoscalingOn)
	for _, n := range view.Nodes() {
		if n.Targets(group) != flow.No {
			return true
		}
		if n.Managed() && !isKnownType(n) && n.DependsOn(group) { // An unknown type refers to the group.
			return true
		}
	}
	_, remote := view.Remote()
	return len(remote) > 0
}
