package machinepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/shape"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func outputHealthPending() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "output/health-pending", Severity: model.Info,
			Title: "health is pending although the pool exists",
			Why: "A pool scaled to zero is running and healthy; if it reports pending, it never counts as provisioned. While instances are starting, " +
				"the controller already refreshes every 30 seconds, and reporting pending makes the health flap.",
			Fix:    "Report pending only while the group does not exist or should have instances and has none.",
			Source: "CAPTF MachinePool role, Per-instance state",
			Fails:  model.Example{Args: lint, Files: outputHealthPendingFails},
			Passes: model.Example{Args: lint, Files: outputHealthPendingPasses},
		},
		Check: checkHealthPending,
	}
}

func checkHealthPending(in *Input, out *model.Sink) {
	health, ok := in.observedOutput(contract.Health, out)
	if !ok {
		return
	}

	for _, s := range about(in.trials().all, usualPool, zeroReplicas, refreshed) {
		var harm string
		switch {
		case s.topic == zeroReplicas:
			harm = "such a pool is running and healthy, and would never count as provisioned"
		case len(s.liveMembers()) > 0 && s.Cloud.Desired > 0:
			harm = "it flaps whenever the pool scales; the controller refreshes every 30 seconds anyway"
		default:
			continue
		}

		if in.isPending(s, health) {
			f := s.finding(in.healthPlace("state", "pending"), "output."+contract.Health, "health is pending: %s", harm)
			out.Report(cure(f, "report pending only while the group should have instances and has none", nil))
			return
		}
	}
}

// isPending goes by the conditions around that word if the trial leaves the state unknown.
func (in *Input) isPending(s *situation, health shape.Node) bool {
	if state := s.health().state; state != "" && in.hasCloud(s) {
		return state == "pending"
	}

	short := len(s.Cloud.Members) < s.Cloud.Desired
	if !short && s.topic != zeroReplicas {
		return false
	}

	w := world{desired: int64(s.Cloud.Desired), members: int64(len(s.Cloud.Members))}
	for _, a := range shape.Attribute(health, "state") {
		if word, _ := literalText(a.Expr); word == "pending" && w.holds(in, a.Guards) {
			return true
		}
	}
	return false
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
