package machinepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func poolVersionUnused() Rule {
	return unusedRule("pool/version-unused", model.Warning, contract.Version,
		"The Kubernetes version has no effect", "an upgrade does nothing",
		awsPool("triggers_replace = var.kubernetes_version", "triggers_replace = \"v1\"", `try(split("+", var.kubernetes_version)[0], "latest")`, `"latest"`))
}
