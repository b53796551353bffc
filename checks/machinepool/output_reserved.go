package machinepool

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

func outputReserved() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "output/reserved", Severity: model.Warning,
			Title:  "An output has a reserved name",
			Why:    "Names that begin with captf_ belong to the contract; a later version may give this one a meaning.",
			Fix:    "Rename the output.",
			Source: "tfcapi-lint output/reserved",
			Fails:  model.Example{Args: lintArgs, Files: outputReservedFails},
		},
		Check: func(in *Input, out *model.Sink) {
			for _, o := range in.Module.Outputs {
				if _, known := in.Contract.Output(o.Name); !known && in.Contract.Reserved(o.Name) {
					f := newFinding(o.Block.DefRange(), "output."+o.Name, "output %s uses the prefix %s, which belongs to the contract", o.Name, in.Contract.ReservedPrefix)
					out.Report(withAdvice(f, "rename the output"))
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
