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
			Why: "The Cluster API Terraform provider (CAPTF) allows a module to create individual machines instead of a scaling group, such as an " +
				"AWS Auto Scaling group. The module must then do the work of the group itself. Nothing else autoscales the machines, replaces " +
				"them a few at a time, or keeps them running when their user data changes.",
			Fix: "Reject autoscaling with a precondition that var.autoscaling.enabled is false. List the machines' user data in ignore_changes, so " +
				"that a renewed join token does not replace them. Make a change of var.kubernetes_version replace the machines, for example with " +
				"replace_triggered_by.",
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
	return newFinding(at, n.Address(), "%s creates individual machines instead of a scaling group. The module itself must therefore reject or handle autoscaling, "+
		"keep the machines when the bootstrap data changes, and replace them when the Kubernetes version changes", n.Address())
}
