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
			Fails:  model.Example{Args: lintArgs, Files: outputHealthConstantFails},
			Passes: model.Example{Args: lintArgs, Files: outputHealthConstantPasses},
		},
		Check: func(in *Input, out *model.Sink) {
			value, ok := in.outputIfPoolKnown(contract.Health, out)
			if !ok || len(healthProblems(in)) > 0 {
				return
			}
			if s := in.allInputsFlow().SourcesOf(value); s.Unknown || len(s.Nodes) > 0 {
				return
			}
			f := newFinding(value.Expr.Range(), "output."+contract.Health, "health depends on no resource or data source, so a failed pool looks healthy")
			out.Report(withAdvice(f, "derive health from the group and its instances"))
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
