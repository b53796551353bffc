package machinepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func outputHealth() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "output/health", Severity: model.Error,
			Title: "The health output is not declared",
			Why: "The module contract of the Cluster API Terraform provider (CAPTF) requires an output named health. CAPTF reads the state of the " +
				"pool from this output, and counts the pool as provisioned only once the state is no longer pending. Without the output, the pool " +
				"is never provisioned.",
			Fix: "Declare an output named health. Its value must be an object with the attributes state, such as \"running\", and healthy, a " +
				"boolean.",
			Source: "tfcapi-lint output/health",
			Fails:  model.Example{Args: lintArgs, Files: inputRequiredFails},
		},
		Check: func(in *Input, out *model.Sink) {
			if want, known := in.Contract.Output(contract.Health); known && in.Module.Output(want.Name) == nil {
				out.Report(missingOutputFinding(in, want, "output.%s is not declared, but the Cluster API Terraform provider needs this output to tell whether "+
					"the pool is provisioned and healthy", want.Name))
			}
		},
	}
}
