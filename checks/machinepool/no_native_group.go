package machinepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func poolNoNativeGroup() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "pool/no-native-group", Severity: model.Warning,
			Title: "The module uses individual machines instead of a scaling group",
			Why: "A resource count cannot be ignored while autoscaling is on, rollouts are not paced, and on many clouds new user data replaces a " +
				"machine.",
			Fix:    "Use the cloud's scaling group.",
			Source: "schemas and documentation of the providers",
			Fails:  model.Example{Args: lint, Files: machines()},
		},
		Check: func(in *Input, out *model.Sink) {
			for _, n := range in.sinks() {
				if n.Kind() == provider.Machine {
					out.Report(singleMachines(n))
				}
			}
		},
	}
}

func singleMachines(n *flow.Node) model.Finding {
	at := n.RangeOf("count")
	if n.Resource().ForEach != nil {
		at = n.RangeOf("for_each")
	}
	f := found(at, n.Address(), "var.replicas sets the number of individual machines (%s): no scaling group maintains or rolls them", n.Address())
	return cure(f, "use the cloud's scaling group", nil)
}
