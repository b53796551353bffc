package machinepool

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func outputRequired() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "output/required", Severity: model.Error,
			Title:  "A contract output is not declared",
			Why:    "The generated root module reads every contract output. A missing one is a permanent error (OutputsMissing).",
			Fix:    "Declare the output.",
			Source: "tfcapi-lint output/required",
			Fails:  model.Example{Args: lintArgs, Files: inputRequiredFails},
		},
		Check: func(in *Input, out *model.Sink) {
			for _, want := range in.Contract.Outputs {
				if !slices.Contains([]string{contract.Health, contract.ProviderIDList}, want.Name) && in.Module.Output(want.Name) == nil {
					out.Report(missingOutputFinding(in, want, "contract output %s is not declared: the generated root module reads it, so every apply fails", want.Name))
				}
			}
		},
	}
}
