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
			Title: "The replicas output is not read from the desired capacity of the scaling group",
			Why: "While autoscaling is on, the Cluster API Terraform provider (CAPTF) writes the module's replicas output back to the MachinePool, " +
				"so the output must be the desired capacity that the scaling group has in the cloud. An input variable or a constant never shows " +
				"what the autoscaler decided. A count of the existing instances differs from the desired capacity while the pool scales, so " +
				"writing that count back works against the autoscaler.",
			Fix: "Set the replicas output to the desired capacity of the scaling group resource, such as desired_capacity on AWS. A module that " +
				"creates individual machines instead of a scaling group may use var.replicas.",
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
	// Report only if every branch of a conditional or try() is wrong, because a fallback may be a constant.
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
	f := newFinding(value.Expr.Range(), "output."+contract.Replicas, "the replicas output %s, so it does not show the desired capacity that the "+
		"pool has in the cloud", problem)
	out.Report(withAdvice(f, in.replicasAdvice()))
}

func (in *Input) replicasAdvice() string {
	for _, pool := range in.poolResources() {
		if hasDesiredCount(pool) {
			return "set the replicas output to exactly " + typeFacts(pool).Size.Argument + " of " + pool.Address()
		}
	}
	return "set the replicas output to var.replicas, or to the number of machines"
}

// replicasSourceProblem describes what is wrong with one alternative of the replicas output. It returns
// "" if that reads the cloud or cannot be followed.
func (in *Input) replicasSourceProblem(n shape.Node) string {
	references := in.allInputsFlow().SourcesOf(n)
	call, isCall := n.Expr.(*hclsyntax.FunctionCallExpr)
	readsCloud := len(references.Nodes) > 0
	readsOnlyRepeatedResources := !references.Single
	onlyReplicas := !readsCloud && slices.Equal(references.Inputs, []string{contract.Replicas})
	isLength := isCall && call.Name == "length"

	switch {
	case references.Unknown:
		return ""
	case onlyReplicas && !slices.ContainsFunc(in.poolResources(), isScalingGroup):
		return "" // without a scaling group, the input is the desired capacity
	case !readsCloud && len(references.Inputs) > 0:
		return "depends only on input variables"
	case !readsCloud:
		return "is a constant"
	case isLength && !readsOnlyRepeatedResources: // The length of a resource with count is the desired number.
		return "counts the existing instances"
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
