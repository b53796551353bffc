package machinepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/cloudinit"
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
	for _, holder := range append(launches, sink) {
		if !in.embedsIgnition(sink, holder) {
			continue
		}
		at, wrapped := cloudinit.WrapsIgnition(in.Module, holder.Address())
		if !wrapped || in.rejectsIgnitionPayload() {
			continue
		}

		f := found(at, sink.Address(), "with bootstrap_format ignition, %s still wraps the payload for cloud-init, and no precondition rejects that: no node joins", holder.Address())
		out.Report(cure(f, "pass an Ignition payload as it is, or reject the format with a precondition", nil))
		return
	}
}

// embedsIgnition reports whether the user data of holder has an Ignition payload only
// inside a larger text, in a pool with or without labels that the module accepts.
func (in *Input) embedsIgnition(sink, holder *flow.Node) bool {
	for _, mode := range []string{ignitionFormat, ignitionFormat + withLabels} {
		view := in.flows().OfIn(contract.BootstrapData, mode)
		n := view.Node(holder.Address())
		if n.Exists() == flow.No || in.refuses(mode, sink) != flow.No {
			continue
		}

		var forms flow.Form
		for _, p := range n.Row().Payloads {
			forms |= n.Written(p.Argument).Forms()
		}
		if forms&flow.Edited != 0 {
			return false // pool/bootstrap-parsed reports it
		}
		if forms&(flow.Mixed|flow.MixedBase64) != 0 && forms&(flow.AsGiven|flow.Text) == 0 {
			return true
		}
	}
	return false
}

// rejectsIgnitionPayload reports a plan that fails for the content of the payload, or in an
// expression such as a lookup by format.
func (in *Input) rejectsIgnitionPayload() bool {
	t := in.trials()
	s := about(t.all, ignitionPayload)[0]
	return len(t.failures(s, trial.Broken))+len(t.failures(s, trial.Rejected)) > 0
}
