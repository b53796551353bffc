package machinepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func poolNeverConverges() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "pool/never-converges", Severity: model.Error,
			Title: "Every Terraform plan shows a change, because a function returns a new value each time",
			Why: "The functions timestamp(), plantimestamp(), uuid() and bcrypt() return a different result on each run. A resource argument that " +
				"depends on one of them changes in every plan, so the Cluster API Terraform provider (CAPTF) always reports the pool as drifted.",
			Fix: "Remove the function call. If you need the value, store its first result: use a time_static resource for a time, or a " +
				"terraform_data resource with ignore_changes = [input] for any other value. Then read the value from that resource, where it " +
				"stays the same in later plans.",
			Source: "CAPTF MachinePool role, Bootstrap rotation (a module that never converges)",
			Fails:  model.Example{Args: lintArgs, Files: awsPool("  tags                   = var.captf_tags\n", "  tags                   = merge(var.captf_tags, { applied = timestamp() })\n")},
		},
		Check: func(in *Input, out *model.Sink) {
			free := in.allInputsFlow()
			for _, n := range in.managedResources() {
				if certainlyDependsOn(free, n.Argument(anyArgument), flow.Impure) {
					in.reportImpure(n.Address(), out)
				}
			}
		},
	}
}

func (in *Input) reportImpure(address string, out *model.Sink) {
	view := in.flowOf(flow.Impure)
	n := view.Node(address)
	t := n.Argument(anyArgument)
	if !certainlyDependsOn(view, t, flow.Impure) {
		return
	}
	path := append(t.Steps(), flow.Step{Text: "a change in every plan", Range: n.Resource().Block.DefRange(), Kind: flow.Effect})
	f := newFindingWithProof(lastArgumentRange(path), address, path, "%s depends on %s, which returns a different result each time, "+
		"so every Terraform plan shows a change and the pool is always reported as drifted", address, path[0].Text)
	out.Report(withAdvice(f, "remove the function call, or store its first result in a terraform_data resource with ignore_changes = [input] "+
		"and use that resource's output attribute, which stays the same in later plans"))
}
