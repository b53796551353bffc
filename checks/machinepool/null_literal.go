package machinepool

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

func outputNullLiteral() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "output/null-literal", Severity: model.Error,
			Title: "A contract output is always null",
			Why: "Null means that a value is not known yet, so the controller waits forever. A null health output is rejected. provider_id is " +
				"optional and may stay null (info).",
			Fix:    "Output the group's actual value.",
			Source: "CAPTF MachinePool role",
			Fails:  model.Example{Args: lintArgs, Files: outputNullLiteralFails},
		},
		Check: func(in *Input, out *model.Sink) {
			for _, want := range in.Contract.Outputs {
				value, ok := in.outputExpr(want.Name)
				if ok || value.Expr == nil {
					continue
				}
				f := newFinding(value.Expr.Range(), "output."+want.Name, "output %s is always null: the controller waits for a value that never comes", want.Name)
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
