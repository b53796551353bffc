package machinepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

const (
	cloudConfigFormat = "cloud-config"
	ignitionFormat    = "ignition"
)

func poolBootstrapIgnition() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "pool/bootstrap-ignition", Severity: model.Warning,
			Title: "Bootstrap data in Ignition format is wrapped in a cloud-init message",
			Why: "The Cluster API Terraform provider (CAPTF) passes the module bootstrap data in either cloud-config or Ignition format, and names " +
				"the format in var.bootstrap_format. Ignition reads only its own JSON. If the module puts Ignition data into a multipart MIME " +
				"message for cloud-init, the apply succeeds, but no node joins the cluster.",
			Fix: "Build the multipart message only if var.bootstrap_format is cloud-config, and otherwise pass var.bootstrap_data unchanged. If " +
				"the module does not support Ignition, add a precondition that var.bootstrap_format is cloud-config.",
			Source: "CAPTF MachinePool role, node_labels (input)",
			Fails: model.Example{Args: lintArgs, Files: awsPool(
				`var.bootstrap_format == "cloud-config" ? base64encode(local.multipart) : var.bootstrap_data`, "base64encode(local.multipart)")},
		},
		Check: eachPoolResource(checkIgnition),
	}
}

// checkIgnition evaluates the module with sample inputs (scenarios) that have Ignition data, and looks at the
// resulting user data. A module that refuses such inputs is fine.
func checkIgnition(in *Input, pool *flow.Node, out *model.Sink) {
	if in.Module.Variable(contract.BootstrapFormat) == nil {
		return // input/required reports it
	}

	// The user data may be in the pool's resource or in one of its launch templates.
	templates, _ := launchTemplatesOf(pool)
	for _, s := range scenariosWithTopic(in.scenarios().all, ignitionPayloadTopic) {
		for _, holder := range append(templates, pool) {
			at, wrapped := in.cloudInitModule(s).WrapsIgnition(holder.Address())
			if !wrapped || in.mayRejectIgnition(s, pool) {
				continue
			}

			f := newFinding(at, pool.Address(), "%s wraps the bootstrap data for cloud-init even if var.bootstrap_format is ignition. "+
				"Ignition cannot read the result, so no node of such a pool joins the cluster", holder.Address())
			out.Report(withAdvice(f, `add a precondition that var.bootstrap_format == "cloud-config", or pass bootstrap data of any other format unchanged`))
			return
		}
	}
}

// mayRejectIgnition reports whether the apply may fail in the scenario. It also asks the static
// analysis, which sees the conditions of a resource whose count is unknown.
func (in *Input) mayRejectIgnition(s *scenario, pool *flow.Node) bool {
	scenarios := in.scenarios()
	if len(scenarios.failuresCausedBy(s, trial.EvaluationError))+len(scenarios.failuresCausedBy(s, trial.ConditionFalse)) > 0 {
		return true
	}

	// An assumption names the input values that the static analysis fixes: "ignition" or "ignition with labels".
	assumption := ignitionFormat
	if s.Inputs[contract.NodeLabels].LengthInt() > 0 {
		assumption += withLabelsSuffix
	}
	if in.moduleRejects(assumption, pool) != flow.No { // A condition of the module may fail.
		return true
	}
	createsNoPool := in.flowAssuming(assumption).Node(pool.Address()).Exists() == flow.No
	return createsNoPool
}
