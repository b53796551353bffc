package machinepool

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func poolReplicasFeedback() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "pool/replicas-feedback", Severity: model.Warning,
			Title: "A resource depends on var.replicas while autoscaling is on",
			Why: "While autoscaling is on, the Cluster API Terraform provider (CAPTF) sets var.replicas to the number of instances that it last " +
				"observed in the cloud. If a resource argument depends on var.replicas, every scaling event changes that argument, which causes " +
				"drift and another apply.",
			Fix: "While var.autoscaling.enabled is true, use var.autoscaling.min instead of var.replicas, for example as the default capacity of " +
				"an azurerm_monitor_autoscale_setting. Do not use var.replicas in names or tags.",
			Source: "CAPTF MachinePool role, replicas (input)",
			Fails: model.Example{Args: lintArgs, Files: azurePool(
				"default = var.autoscaling.enabled ? var.autoscaling.min : var.replicas", "default = var.replicas")},
			Passes: model.Example{Args: lintArgs, Files: azurePool()},
		},
		Check: requirePoolResource(func(in *Input, out *model.Sink) {
			if slices.ContainsFunc(in.poolResources(), in.supportsAutoscaling) {
				in.checkFeedback(out)
			}
		}),
	}
}

// checkFeedback reports the arguments that depend on var.replicas while autoscaling is on. Another rule
// covers a group's desired count. The view is a taint analysis, which follows var.replicas through the module's
// references to each of its resources.
func (in *Input) checkFeedback(out *model.Sink) {
	view := in.flowOfInputAssuming(contract.Replicas, autoscalingOn)
	for _, n := range view.Nodes() {
		taint, dependsOnReplicas := in.replicasTaint(view, n)
		if !dependsOnReplicas {
			continue
		}
		path := append(taint.Steps(), flow.Step{Text: "drift on every autoscaling event", Range: n.Resource().Block.DefRange(), Kind: flow.Effect})
		f := newFindingWithProof(lastArgumentRange(path), n.Address(), path,
			"%s depends on var.replicas. While autoscaling is on, that variable follows the number of instances in the cloud, "+
				"so every scaling event makes Terraform change this resource", n.Address())
		out.Report(withAdvice(f, "do not use var.replicas in this argument while var.autoscaling.enabled is true; use a stable value such as var.autoscaling.min"))
	}
}

// replicasTaint reports whether an argument of the resource n, other than its desired count, depends on
// var.replicas. The taint holds the references that prove it.
func (in *Input) replicasTaint(view *flow.View, n *flow.Node) (taint flow.Taint, dependsOnReplicas bool) {
	if !n.Managed() { // It is no resource block.
		return taint, false
	}
	sizeArgument := "" // such as desired_capacity
	if isKnownType(n) && typeFacts(n).Size != nil {
		sizeArgument = typeFacts(n).Size.Argument
	}

	taint = n.Without(sizeArgument) // all other arguments
	if !certainlyDependsOn(view, taint, contract.Replicas) {
		return taint, false
	}
	if n.Exists() == flow.Yes {
		return taint, true
	}

	// The resource is conditional, and may read var.replicas only in a branch in which it does not exist:
	//
	//	count   = local.on ? 1 : 0
	//	default = local.on ? var.autoscaling.min : var.replicas
	//
	// So analyze it again, with conditions such as local.on fixed to values for which it exists.
	conditionsForExistence, found := n.Present()
	if !found {
		return taint, false
	}
	view = in.dataFlow().OfCase(contract.Replicas, autoscalingOn, conditionsForExistence)
	taint = view.Node(n.Address()).Without(sizeArgument)
	return taint, certainlyDependsOn(view, taint, contract.Replicas)
}
