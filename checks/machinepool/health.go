package machinepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func outputHealth() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "output/health", Severity: model.Error,
			Title:  "The health output is not declared",
			Why:    "Every module reports its health; a pool counts as provisioned once it is no longer pending.",
			Fix:    "Declare the output.",
			Source: "tfcapi-lint output/health",
			Fails:  model.Example{Args: lintArgs, Files: inputRequiredFails},
		},
		Check: func(in *Input, out *model.Sink) {
			if want, known := in.Contract.Output(contract.Health); known && in.Module.Output(want.Name) == nil {
				out.Report(missingOutputFinding(in, want, "output %s is not declared: every module must report its health", want.Name))
			}
		},
	}
}
