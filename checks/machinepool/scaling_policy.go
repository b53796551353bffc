package machinepool

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func poolScalingPolicy() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "pool/scaling-policy", Severity: model.Info,
			Title: "Nothing scales the group while autoscaling is on",
			Why: "With autoscaling on, the module owns the desired count and its scaling policy. The Kubernetes Cluster Autoscaler does not " +
				"act on these pools through Cluster API, so a group without a policy keeps its size.",
			Fix:    "Add a scaling policy, a schedule or an autoscaler while var.autoscaling.enabled is true, unless something outside the module scales the group.",
			Source: "CAPTF MachinePool role, autoscaling (input)",
			Fails:  model.Example{Args: lintArgs, Files: awsPool("= var.autoscaling.enabled ? 1 : 0", "= 0")},
		},
		Check: eachPoolResource(func(in *Input, pool *flow.Node, out *model.Sink) {
			group := in.groupWhileAutoscaled(pool)
			if group == nil {
				return
			}
			if group.Row().Scaling == nil || in.mayBeScaled(group) {
				return
			}
			by := group.Row().Scaling.By
			f := newFinding(group.Resource().Block.DefRange(), group.Address(), "while autoscaling is on, nothing in the module scales %s: it needs %s", group.Address(), by)
			out.Report(withAdvice(f, "add "+by))
		}),
	}
}

// mayBeScaled reports whether a setting of the group, a scaler, or something that lint cannot look into
// (an unknown resource type or a remote module) can change its size while autoscaling is on.
func (in *Input) mayBeScaled(group *flow.Node) bool {
	for _, need := range group.Row().Scaling.AnyOf {
		if group.Meets(need) != flow.No {
			return true
		}
	}
	view := in.dataFlow().In(autoscaledMode)
	for _, n := range view.Nodes() {
		if n.Targets(group) != flow.No {
			return true
		}
		if n.Managed() && !n.Known() && slices.Contains(n.Behind(), group) { // An unknown type refers to the group.
			return true
		}
	}
	_, remote := view.Remote()
	return len(remote) > 0
}
