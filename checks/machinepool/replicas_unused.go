package machinepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func poolReplicasUnused() Rule {
	return unusedRule("pool/replicas-unused", model.Warning, contract.Replicas,
		"The number of replicas has no effect", "a change to spec.replicas does nothing",
		awsPool("var.autoscaling.min : var.replicas", "var.autoscaling.min : 3", "var.autoscaling.max : var.replicas", "var.autoscaling.max : 3",
			"  desired_capacity          = var.replicas\n", ""))
}
