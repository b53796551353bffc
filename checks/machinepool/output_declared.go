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
			Fails:  model.Example{Args: lint, Files: inputRequiredFails},
		},
		Check: func(in *Input, out *model.Sink) {
			for _, want := range in.Contract.Outputs {
				if !slices.Contains([]string{contract.Health, contract.ProviderIDList}, want.Name) && in.Module.Output(want.Name) == nil {
					out.Report(missingOutput(in, want, "contract output %s is not declared: the generated root module reads it, so every apply fails", want.Name))
				}
			}
		},
	}
}

func outputHealth() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "output/health", Severity: model.Error,
			Title:  "The health output is not declared",
			Why:    "Every module reports its health; a pool counts as provisioned once it is no longer pending.",
			Fix:    "Declare the output.",
			Source: "tfcapi-lint output/health",
			Fails:  model.Example{Args: lint, Files: inputRequiredFails},
		},
		Check: func(in *Input, out *model.Sink) {
			if want, known := in.Contract.Output(contract.Health); known && in.Module.Output(want.Name) == nil {
				out.Report(missingOutput(in, want, "output %s is not declared: every module must report its health", want.Name))
			}
		},
	}
}

func outputReserved() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "output/reserved", Severity: model.Warning,
			Title:  "An output has a reserved name",
			Why:    "Names that begin with captf_ belong to the contract; a later version may give this one a meaning.",
			Fix:    "Rename the output.",
			Source: "tfcapi-lint output/reserved",
			Fails:  model.Example{Args: lint, Files: outputReservedFails},
		},
		Check: func(in *Input, out *model.Sink) {
			for _, o := range in.Module.Outputs {
				if _, known := in.Contract.Output(o.Name); !known && in.Contract.Reserved(o.Name) {
					f := found(o.Block.DefRange(), "output."+o.Name, "output %s uses the prefix %s, which belongs to the contract", o.Name, in.Contract.ReservedPrefix)
					out.Report(cure(f, "rename the output", nil))
				}
			}
		},
	}
}

const outputReservedFails = `-- module/outputs.tf --
output "captf_debug" {
  value = "x"
}
`

func outputNullLiteral() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "output/null-literal", Severity: model.Error,
			Title: "A contract output is always null",
			Why: "Null means that a value is not known yet, so the controller waits forever. A null health output is rejected. provider_id is " +
				"optional and may stay null (info).",
			Fix:    "Output the group's actual value.",
			Source: "CAPTF MachinePool role",
			Fails:  model.Example{Args: lint, Files: outputNullLiteralFails},
		},
		Check: func(in *Input, out *model.Sink) {
			for _, want := range in.Contract.Outputs {
				value, ok := in.output(want.Name)
				if ok || value.Expr == nil {
					continue
				}
				f := found(value.Expr.Range(), "output."+want.Name, "output %s is always null: the controller waits for a value that never comes", want.Name)
				if want.Nullable {
					f.Severity, f.Message = model.Info, "output "+want.Name+" is always null: that is allowed, and the pool then shows no group"
				}
				out.Report(f)
			}
		},
	}
}

const outputNullLiteralFails = `-- module/outputs.tf --
output "provider_id" { value = null }
output "provider_id_list" { value = null }
`
