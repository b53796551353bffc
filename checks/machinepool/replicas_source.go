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
			Fails:  model.Example{Args: lint, Files: outputReplicasSourceFails},
			Passes: model.Example{Args: lint, Files: outputReplicasSourcePasses},
		},
		Check: checkReplicasSource,
	}
}

func checkReplicasSource(in *Input, out *model.Sink) {
	value, ok := in.observedOutput(contract.Replicas, out)
	if !ok {
		return
	}
	what := ""
	for _, a := range shape.Alternatives(value) {
		kind := in.replicasSource(a.Node)
		if kind == "" {
			return
		}
		what = kind
	}
	if what == "" {
		return
	}
	f := found(value.Expr.Range(), "output."+contract.Replicas, "replicas %s: it must be the desired capacity that the group has in the cloud", what)
	out.Report(cure(f, in.replicasAdvice(), nil))
}

// replicasAdvice names the attribute that has the desired count.
func (in *Input) replicasAdvice() string {
	for _, sink := range in.sinks() {
		if hasDesiredCount(sink) {
			return "report " + sink.Row().Size.Argument + " of " + sink.Address() + " as it is"
		}
	}
	return "report var.replicas, or the number of machines"
}

// replicasSource says what is wrong with one form of the count, "" for a form
// that reads something or cannot be followed.
func (in *Input) replicasSource(n shape.Node) string {
	s := in.flows().Free().SourcesOf(n)
	call, isCall := n.Expr.(*hclsyntax.FunctionCallExpr)
	onlyReplicas := len(s.Nodes) == 0 && slices.Equal(s.Inputs, []string{contract.Replicas})
	isLength := isCall && call.Name == "length"

	switch {
	case s.Unknown:
		return ""
	case onlyReplicas && !slices.ContainsFunc(in.sinks(), isGroup):
		return "" // without a scaling group, the input is the desired capacity
	case len(s.Nodes) == 0 && len(s.Inputs) > 0:
		return "repeats an input"
	case len(s.Nodes) == 0:
		return "is a constant"
	case isLength && s.Single:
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
