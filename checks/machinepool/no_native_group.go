package machinepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func poolNoNativeGroup() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "pool/no-native-group", Severity: model.Info,
			Title: "The module uses individual machines instead of a scaling group",
			Why: "The role allows that, but the module must then do what a group would: nothing scales the machines, paces their replacement " +
				"or keeps them when the user data changes.",
			Fix:    "Reject autoscaling with a precondition, put the user data under ignore_changes, and replace the machines for a new version.",
			Source: "schemas and documentation of the providers",
			Fails:  model.Example{Args: lintArgs, Files: singleMachinesPool()},
		},
		Check: func(in *Input, out *model.Sink) {
			for _, n := range in.poolResources() {
				if n.Kind() == provider.Machine {
					out.Report(singleMachinesFinding(n))
				}
			}
		},
	}
}

func singleMachinesFinding(n *flow.Node) model.Finding {
	at := n.RangeOf("count")
	if n.Resource().ForEach != nil {
		at = n.RangeOf("for_each")
	}
	return newFinding(at, n.Address(), "no scaling group maintains %s, so the module itself must reject or handle autoscaling, "+
		"keep the machines when the payload changes, and replace them for a new version", n.Address())
}
