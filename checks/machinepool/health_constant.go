package machinepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func outputHealthConstant() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "output/health-constant", Severity: model.Warning,
			Title:  "The health output does not depend on the pool",
			Why:    "A health output that depends on no resource or data source never changes, so a failed pool looks healthy.",
			Fix:    "Derive health from the group and its instances.",
			Source: "CAPTF MachinePool role, Per-instance state",
			Fails:  model.Example{Args: lint, Files: outputHealthConstantFails},
			Passes: model.Example{Args: lint, Files: outputHealthConstantPasses},
		},
		Check: func(in *Input, out *model.Sink) {
			value, ok := in.observedOutput(contract.Health, out)
			if !ok || len(healthProblems(in)) > 0 {
				return
			}
			if s := in.flows().Free().SourcesOf(value); s.Unknown || len(s.Nodes) > 0 {
				return
			}
			f := found(value.Expr.Range(), "output."+contract.Health, "health depends on no resource or data source, so a failed pool looks healthy")
			out.Report(cure(f, "derive health from the group and its instances", nil))
		},
	}
}

const outputHealthConstantFails = `-- module/main.tf --
resource "aws_autoscaling_group" "g" {}
output "health" {
  value = { state = "running", healthy = true }
}
`

const outputHealthConstantPasses = `-- module/main.tf --
resource "aws_autoscaling_group" "g" {}
output "health" {
  value = { state = "running", healthy = aws_autoscaling_group.g.desired_capacity > 0 }
}
`
