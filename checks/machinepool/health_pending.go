package machinepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func outputHealthPending() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "output/health-pending", Severity: model.Warning,
			Title: "health is pending although the pool exists",
			Why: "A pool scaled to zero is running and healthy; if it reports pending, it never counts as provisioned. While instances are starting, " +
				"the controller already refreshes every 30 seconds, and reporting pending makes the health flap.",
			Fix:    "Report pending only while the group does not exist or should have instances and has none.",
			Source: "CAPTF MachinePool role, Per-instance state",
			Fails:  model.Example{Args: lintArgs, Files: outputHealthPendingFails},
			Passes: model.Example{Args: lintArgs, Files: outputHealthPendingPasses},
		},
		Check: checkHealthPending,
	}
}

func checkHealthPending(in *Input, out *model.Sink) {
	if _, ok := in.outputIfPoolKnown(contract.Health, out); !ok {
		return
	}

	// Evaluate the module with sample inputs, for pools that must not be pending: empty by design, or
	// with instances.
	for _, s := range scenariosWithTopic(in.scenarios().all, typicalPoolTopic, zeroReplicasTopic, cloudChangedTopic) {
		var harm string
		switch {
		case s.topic == zeroReplicasTopic:
			harm = "such a pool is running and healthy, and would never count as provisioned"
		case len(s.liveMembers()) > 0 && s.Cloud.Desired > 0:
			harm = "it flaps whenever the pool scales; the controller refreshes every 30 seconds anyway"
		default:
			continue
		}

		s = in.assumingUnknownBlocksExist(s)
		if in.seesSimulatedCloud(s) && s.health().state == "pending" {
			f := s.newFinding(in.healthAttributeRange("state", "pending"), "output."+contract.Health, "health is pending: %s", harm)
			out.Report(withAdvice(f, "report pending only while the desired count is above 0 and no instance is listed"))
			return
		}
	}
}

const outputHealthPendingFails = `-- module/main.tf --
resource "aws_autoscaling_group" "g" {}
data "aws_instances" "members" {}
output "health" {
  value = length(data.aws_instances.members.ids) == 0 ? { state = "pending", healthy = false } : { state = "running", healthy = true }
}
`

const outputHealthPendingPasses = `-- module/main.tf --
resource "aws_autoscaling_group" "g" {}
data "aws_instances" "members" {}
output "health" {
  value = (
    aws_autoscaling_group.g.desired_capacity > 0 && length(data.aws_instances.members.ids) == 0 ?
    { state = "pending", healthy = false } : { state = "running", healthy = true }
  )
}
`
