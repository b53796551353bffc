package machinepool

import (
	"slices"

	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/shape"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func outputHealthConstant() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "output/health-constant", Severity: model.Warning,
			Title: "The health output does not depend on the state of the instances",
			Why: "The Cluster API Terraform provider (CAPTF) reads the health of a pool from the module's health output. If that output depends on " +
				"no resource or data source, it cannot reflect what happens in the cloud, so a failed pool still looks healthy, or a working pool " +
				"never does.",
			Fix: "Compute the health output from the scaling group and its instances. For example, set healthy to true only if the number of " +
				"running instances equals the group's desired capacity.",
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
			f := newFinding(value.Expr.Range(), "output."+contract.Health, "the health output depends on no resource or data source, so %s", constantHealthHarm(value))
			out.Report(withAdvice(f, "derive health from the scaling group and its instances, for example by comparing the number of running instances with "+
				"the desired capacity"))
		},
	}
}

// constantHealthHarm says what follows from a health output that does not read the cloud.
func constantHealthHarm(health shape.Node) string {
	alternatives := shape.Attribute(health, "healthy")
	isAlways := func(want cty.Value) bool {
		return !slices.ContainsFunc(alternatives, func(a shape.Alternative) bool {
			v, ok := literalValue(a.Expr)
			return !ok || !v.RawEquals(want)
		})
	}
	switch {
	case isAlways(cty.True):
		return "a failed pool still looks healthy"
	case isAlways(cty.False):
		return "the pool looks unhealthy even if all its instances run"
	}
	return "it stays the same when an instance fails or recovers"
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
