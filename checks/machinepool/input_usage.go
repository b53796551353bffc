package machinepool

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// noteProvisionerCommands adds a not-evaluated note for each provisioner that runs when an input
// changes, as its effect on the instances is unknown.
func (in *Input) noteProvisionerCommands(input string, out *model.Sink) (noted bool) {
	view := in.allInputsFlow()
	for _, n := range view.Nodes() {
		if len(n.Resource().Provisioners) == 0 || n.Kind() != provider.Other {
			continue
		}
		if !mayDependOn(view, n.Replacement(), input) && !countMayDependOn(view, n, input) {
			continue
		}
		noted = true
		out.Skip(model.NotEvaluated{
			ID: "command", Because: n.Address() + " runs a command whenever var." + input + " changes, and lint cannot tell whether the command replaces instances",
			How: "remove the provisioner, and control the replacement of instances with the arguments of the scaling group instead",
		})
	}
	return noted
}

func (in *Input) usesAutoscaling() bool { return in.usesInput(contract.Autoscaling) }

// usesInput reports whether an input reaches a managed resource, a provider configuration, a
// provisioner or a remote module.
func (in *Input) usesInput(name string) bool {
	view := in.allInputsFlow()
	remote, _ := view.Remote()
	if mayDependOn(view, remote, name) || mayDependOn(view, view.Provisioned(), name) {
		return true
	}
	return slices.ContainsFunc(view.Nodes(), func(n *flow.Node) bool {
		return n.Managed() && (mayDependOn(view, n.Written(anyArgument), name) || countMayDependOn(view, n, name))
	})
}
