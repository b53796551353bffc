package machinepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func outputHealthPending() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "output/health-pending", Severity: model.Warning,
			Title: "The health output reports pending for a pool that has instances or is scaled to zero",
			Why: "The Cluster API Terraform provider (CAPTF) counts a pool as provisioned only once health.state is no longer pending. If a pool " +
				"that is scaled to zero reports pending, it is never provisioned, so such a pool must report running and healthy. If a pool " +
				"reports pending whenever an instance is starting, its health flaps each time the pool scales. CAPTF does not need to be told " +
				"that an instance is starting, because it already refreshes a scaling pool every 30 seconds.",
			Fix: "Set health.state to \"pending\" only while the scaling group does not exist, or while its desired capacity is above 0 and it has " +
				"no instances.",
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
			harm = "so a pool that is created without instances never counts as provisioned"
		case len(s.liveMembers()) > 0 && s.Cloud.Desired > 0:
			harm = "although the pool already has instances. The pool's health therefore flaps whenever the pool scales"
		default:
			continue
		}

		s = in.assumingUnknownBlocksExist(s)
		if in.seesSimulatedCloud(s) && s.health().state == "pending" {
			f := s.newFinding(in.healthAttributeRange("state", "pending"), "output."+contract.Health, "the output health.state is \"pending\", %s", harm)
			out.Report(withAdvice(f, "set health.state to \"pending\" only while the desired count is above 0 and the pool has no instances"))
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
