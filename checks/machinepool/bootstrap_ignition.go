package machinepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

const ignitionFormat = "ignition"

func poolBootstrapIgnition() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "pool/bootstrap-ignition", Severity: model.Warning,
			Title:  "An Ignition payload is wrapped for cloud-init",
			Why:    "Ignition reads only its own JSON. If its payload is put into a multipart message, the apply succeeds and no node joins.",
			Fix:    "Wrap the payload only if var.bootstrap_format is cloud-config, or reject other formats with a precondition.",
			Source: "CAPTF MachinePool role, node_labels (input)",
			Fails: model.Example{Args: lint, Files: awsPool(
				`var.bootstrap_format == "cloud-config" ? base64encode(local.multipart) : var.bootstrap_data`, "base64encode(local.multipart)")},
		},
		Check: eachSink(checkIgnition),
	}
}

func checkIgnition(in *Input, sink *flow.Node, out *model.Sink) {
	if in.Module.Variable(contract.BootstrapFormat) == nil {
		return // input/required reports it
	}

	launches, _ := sink.Launches()
	for _, s := range about(in.trials().all, ignitionPayload) {
		for _, holder := range append(launches, sink) {
			at, wrapped := in.cloudInit(s).WrapsIgnition(holder.Address())
			if !wrapped || in.mayRejectIgnition(s, sink) {
				continue
			}

			f := found(at, sink.Address(), "with bootstrap_format ignition, %s still wraps the payload for cloud-init, and no precondition rejects that: no node joins", holder.Address())
			out.Report(cure(f, `add a precondition that var.bootstrap_format == "cloud-config", or pass any other payload as it is`, nil))
			return
		}
	}
}

// mayRejectIgnition also asks the flow analysis, which sees the conditions of a resource whose count is unknown.
func (in *Input) mayRejectIgnition(s *situation, sink *flow.Node) bool {
	t := in.trials()
	if len(t.failures(s, trial.Broken))+len(t.failures(s, trial.Rejected)) > 0 {
		return true
	}

	mode := ignitionFormat
	if s.Inputs[contract.NodeLabels].LengthInt() > 0 {
		mode += withLabels
	}
	return in.refuses(mode, sink) != flow.No || in.flows().In(mode).Node(sink.Address()).Exists() == flow.No
}
