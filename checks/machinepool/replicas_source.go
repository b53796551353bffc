package machinepool

import (
	"slices"

	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/shape"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func outputReplicasSource() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "output/replicas-source", Severity: model.Warning,
			Title: "The replicas output is not the group's desired capacity",
			Why: "replicas must be the desired capacity in the cloud. An input or a literal never reflects the autoscaler's decisions, and an " +
				"instance count is not the target size, so writing it back works against the autoscaler.",
			Fix:    "Report the desired count of the group resource. A pool without a scaling group may report var.replicas.",
			Source: "CAPTF MachinePool role, replicas (output)",
			Fails:  model.Example{Args: lintArgs, Files: outputReplicasSourceFails},
			Passes: model.Example{Args: lintArgs, Files: outputReplicasSourcePasses},
		},
		Check: checkReplicasSource,
	}
}

func checkReplicasSource(in *Input, out *model.Sink) {
	value, ok := in.outputIfPoolKnown(contract.Replicas, out)
	if !ok {
		return
	}
	// Report only if every alternative of the value is wrong.
	problem := ""
	for _, a := range shape.Alternatives(value) {
		branchProblem := in.replicasSourceProblem(a.Node)
		if branchProblem == "" {
			return
		}
		problem = branchProblem
	}
	if problem == "" {
		return
	}
	f := newFinding(value.Expr.Range(), "output."+contract.Replicas, "replicas %s: it must be the desired capacity that the group has in the cloud", problem)
	out.Report(withAdvice(f, in.replicasAdvice()))
}

func (in *Input) replicasAdvice() string {
	for _, pool := range in.poolResources() {
		if hasDesiredCount(pool) {
			return "report " + pool.Row().Size.Argument + " of " + pool.Address() + " as it is"
		}
	}
	return "report var.replicas, or the number of machines"
}

// replicasSourceProblem describes what is wrong with one alternative of the replicas output. It returns
// "" if that reads the cloud or cannot be followed.
func (in *Input) replicasSourceProblem(n shape.Node) string {
	references := in.allInputsFlow().SourcesOf(n)
	call, isCall := n.Expr.(*hclsyntax.FunctionCallExpr)
	onlyReplicas := len(references.Nodes) == 0 && slices.Equal(references.Inputs, []string{contract.Replicas})
	isLength := isCall && call.Name == "length"

	switch {
	case references.Unknown:
		return ""
	case onlyReplicas && !slices.ContainsFunc(in.poolResources(), isScalingGroup):
		return "" // without a scaling group, the input is the desired capacity
	case len(references.Nodes) == 0 && len(references.Inputs) > 0:
		return "repeats an input"
	case len(references.Nodes) == 0:
		return "is a constant"
	case isLength && references.Single: // Counting repeated managed resources would be right.
		return "counts instances"
	}
	return ""
}

const outputReplicasSourceFails = `-- module/main.tf --
resource "aws_autoscaling_group" "g" {}
data "aws_instances" "members" {}
output "replicas" {
  value = length(data.aws_instances.members.ids)
}
`

const outputReplicasSourcePasses = `-- module/main.tf --
variable "replicas" {
  type = number
}
resource "aws_autoscaling_group" "g" {}
output "replicas" {
  value = try(aws_autoscaling_group.g.desired_capacity, var.replicas)
}
`
