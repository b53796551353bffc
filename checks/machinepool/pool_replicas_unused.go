package machinepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func poolReplicasUnused() Rule {
	return unusedRule("pool/replicas-unused", model.Warning, contract.Replicas,
		unusedTexts{
			title:   "No resource uses var.replicas",
			meaning: "the desired number of instances",
			harm:    "changing spec.replicas of the MachinePool has no effect",
			advice:  "set the size of the scaling group, or the number of machines, from var.replicas",
		},
		awsPool("var.autoscaling.min : var.replicas", "var.autoscaling.min : 3", "var.autoscaling.max : var.replicas", "var.autoscaling.max : 3",
			"  desired_capacity          = var.replicas\n", ""))
}
