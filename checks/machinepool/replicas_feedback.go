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
			Title: "The observed count flows back into the configuration",
			Why: "With autoscaling on, var.replicas is the count that the controller last observed. An argument that depends on it turns every " +
				"autoscaling event into drift and another apply.",
			Fix:    "Use var.autoscaling.min as the scaler's default while autoscaling is on, and keep the count out of names and tags.",
			Source: "CAPTF MachinePool role, replicas (input)",
			Fails: model.Example{Args: lint, Files: azurePool(
				"default = var.autoscaling.enabled ? var.autoscaling.min : var.replicas", "default = var.replicas")},
			Passes: model.Example{Args: lint, Files: azurePool()},
		},
		Check: withSink(func(in *Input, out *model.Sink) {
			if slices.ContainsFunc(in.sinks(), in.scales) {
				in.checkFeedback(out)
			}
		}),
	}
}

// fedBack is what an argument of a resource follows from the count, in a case in
// which the resource exists.
func (in *Input) fedBack(view *flow.View, n *flow.Node) (t flow.Taint, fed bool) {
	if !n.Managed() {
		return t, false
	}
	size := ""
	if n.Known() && n.Row().Size != nil {
		size = n.Row().Size.Argument
	}

	t = n.Without(size)
	if view.Of(t, contract.Replicas) != flow.Yes {
		return t, false
	}
	if n.Exists() == flow.Yes {
		return t, true
	}

	c, possible := n.Present()
	if !possible {
		return t, false
	}
	view = in.flows().OfCase(contract.Replicas, scaledMode, c)
	t = view.Node(n.Address()).Without(size)
	return t, view.Of(t, contract.Replicas) == flow.Yes
}

// checkFeedback looks for arguments that follow the count while autoscaling is
// on. The desired count of a group has a rule of its own.
func (in *Input) checkFeedback(out *model.Sink) {
	view := in.flows().OfIn(contract.Replicas, scaledMode)
	for _, n := range view.Nodes() {
		t, fed := in.fedBack(view, n)
		if !fed {
			continue
		}
		path := append(t.Steps(), flow.Step{Text: "drift on every autoscaling event", Range: n.Resource().Block.DefRange(), Kind: flow.Effect})
		f := proved(lastPlace(path), n.Address(), path,
			"while autoscaling is on, var.replicas is the observed count, and %s depends on it: every autoscaling event causes a change", n.Address())
		out.Report(cure(f, "do not use var.replicas here while var.autoscaling.enabled", nil))
	}
}
