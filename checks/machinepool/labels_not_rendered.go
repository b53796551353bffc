package machinepool

import (
	"strconv"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func poolLabelsNotRendered() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "pool/labels-not-rendered", Severity: model.Error,
			Title: "Node labels are not applied",
			Why: "Pool instances have no Machine objects, so Cluster API does not copy labels to their Nodes. Unless the module passes node_labels " +
				"to the kubelet's registration, they are silently ignored.",
			Fix: "Render the labels beside the payload (a second MIME part with a kubelet drop-in, for example), or reject labels with a " +
				"precondition.",
			Source: "CAPTF MachinePool role, node_labels (input)",
			Fails:  model.Example{Args: lintArgs, Files: awsPool("--node-labels=${labels}", "")},
		},
		Check: eachPoolResource(func(in *Input, pool *flow.Node, out *model.Sink) {
			v := in.Module.Variable(contract.NodeLabels)
			if v == nil {
				return
			}
			missing, undecided := in.findMissingDelivery(pool, contract.NodeLabels)
			switch {
			case missing != nil && missing.Stuck == "":
				f := newFinding(pool.Resource().Block.DefRange(), pool.Address(),
					"var.%s does not reach the user data of %s, and no precondition rejects labels%s: they are silently ignored", contract.NodeLabels, pool.Address(), missing.formatSuffix())
				f.Related = append(f.Related, relatedPosition(v.Block.DefRange(), "var."+v.Name, "the input"))
				advice := "pass the labels to the kubelet's --node-labels in " + userDataArgument(pool) + ", or reject them with a precondition"
				if missing.format != "" {
					advice = "add a precondition: var.bootstrap_format != " + strconv.Quote(missing.format) + " || length(var.node_labels) == 0"
				}
				out.Report(withAdvice(f, advice))
			case missing == nil && undecided:
				in.noteUnknownEffect(pool, contract.NodeLabels, out)
			}
		}),
	}
}
