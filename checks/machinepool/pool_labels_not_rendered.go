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
			Title: "The module does not pass var.node_labels to the kubelet",
			Why: "The instances of a pool of the Cluster API Terraform provider (CAPTF) have no Machine objects, so Cluster API does not copy " +
				"labels to their Nodes. CAPTF passes the labels to the module in var.node_labels instead. Unless the module hands them to the " +
				"kubelet, the Nodes never get the labels, and no error is reported.",
			Fix: "Add the labels to the user data, separately from the bootstrap data. For example, add a second MIME part that writes a kubelet " +
				"drop-in file with the --node-labels flag. If the module does not support labels, add a precondition that var.node_labels is " +
				"empty.",
			Source: "CAPTF MachinePool role, node_labels (input)",
			Fails:  model.Example{Args: lintArgs, Files: awsPool("--node-labels=${labels}", "")},
		},
		Check: eachPoolResource(func(in *Input, pool *flow.Node, out *model.Sink) {
			v := in.Module.Variable(contract.NodeLabels)
			if v == nil {
				return
			}
			delivery := in.checkDelivery(pool, contract.NodeLabels)
			switch delivery.state {
			case inputDelivered:
				return
			case inputStale:
				// If the bootstrap data is stale for the same reason, pool/bootstrap-stale reports that.
				if in.checkDelivery(pool, contract.BootstrapData).whyStale != delivery.whyStale {
					f := newFinding(delivery.causeAt, pool.Address(), "new instances of %s do not get the current var.%s%s, because %s",
						pool.Address(), contract.NodeLabels, delivery.formatSuffix(), delivery.whyStale)
					out.Report(withAdvice(f, in.staleAdvice(pool, contract.NodeLabels, delivery)))
				}
			case inputAbsent:
				f := newFinding(pool.Resource().Block.DefRange(), pool.Address(),
					"var.%s does not reach the user data of %s%s, so the Nodes do not get the MachinePool's labels and "+
						"no error is reported", contract.NodeLabels, pool.Address(), delivery.formatSuffix())
				f.Related = append(f.Related, relatedPosition(v.Block.DefRange(), "var."+v.Name, "the variable is declared here"))
				advice := "pass the labels to the kubelet's --node-labels in " + userDataArgument(pool) + ", or reject labels with a precondition that var.node_labels is empty"
				if delivery.onlyFormat != "" {
					advice = "reject labels for this format, by adding a precondition with the condition var.bootstrap_format != " + strconv.Quote(delivery.onlyFormat) + " || length(var.node_labels) == 0"
				}
				out.Report(withAdvice(f, advice))
			case deliveryUnknown:
				in.noteUnknownEffect(pool, contract.NodeLabels, out)
			}
		}),
	}
}
