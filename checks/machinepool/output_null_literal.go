package machinepool

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

func outputNullLiteral() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "output/null-literal", Severity: model.Error,
			Title: "An output that the Cluster API Terraform provider reads is always null",
			Why: "The Cluster API Terraform provider (CAPTF) treats a null output as a value that is not known yet, and keeps waiting for it. If " +
				"an output is always null, CAPTF waits forever. CAPTF rejects a null health output as invalid. Only provider_id is optional and " +
				"may stay null, so for that output the finding has the severity info.",
			Fix: "Set the output to the actual value from the scaling group or its instances. For example, set replicas to the group's desired " +
				"capacity.",
			Source: "CAPTF MachinePool role",
			Fails:  model.Example{Args: lintArgs, Files: outputNullLiteralFails},
		},
		Check: func(in *Input, out *model.Sink) {
			for _, want := range in.Contract.Outputs {
				value, ok := in.outputExpr(want.Name)
				if ok || value.Expr == nil {
					continue
				}
				f := newFinding(value.Expr.Range(), "output."+want.Name, "output.%s is always null, but the Cluster API Terraform provider needs a value in this "+
					"output to report the state of the pool", want.Name)
				if want.Nullable {
					f.Severity = model.Info
					f.Message = "output." + want.Name + " is always null. That is allowed, but the TerraformMachinePool then does not show the ID of its scaling group"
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
