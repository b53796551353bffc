package machinepool

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// skipCommands tells which commands run whenever an input changes: nobody knows what
// they do to the members. ran is false without any.
func (in *Input) skipCommands(input string, out *model.Sink) (ran bool) {
	view := in.flows().Free()
	for _, n := range view.Nodes() {
		if len(n.Resource().Provisioners) == 0 || n.Kind() != provider.Other {
			continue
		}
		if view.Of(n.Replacement(), input) == flow.No && view.Of(n.Presence(), input) == flow.No {
			continue
		}
		ran = true
		out.Skip(model.NotEvaluated{
			ID: "command", Because: n.Address() + " runs a command whenever var." + input + " changes, and what that does to the instances is unknown",
			How: "leave the refresh of instances to the provider's own arguments",
		})
	}
	return ran
}

// usesAutoscaling reports a module that does something with the input.
func (in *Input) usesAutoscaling() bool { return in.used(contract.Autoscaling) }

// used reports whether an input reaches a managed resource, a provider
// configuration, a provisioner or a module that is not read.
func (in *Input) used(name string) bool {
	view := in.flows().Free()
	remote, _ := view.Remote()
	if view.Of(remote, name) != flow.No || view.Of(view.Provisioned(), name) != flow.No {
		return true
	}
	return slices.ContainsFunc(view.Nodes(), func(n *flow.Node) bool {
		return n.Managed() && (view.Of(n.Written("*"), name) != flow.No || view.Of(n.Presence(), name) != flow.No)
	})
}
