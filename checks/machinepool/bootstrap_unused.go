package machinepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func poolBootstrapUnused() Rule {
	return unusedRule("pool/bootstrap-unused", model.Warning, contract.BootstrapData,
		"The bootstrap payload is not used", "no instance can join",
		awsPool("payload = var.bootstrap_data", `payload = "none"`, ": var.bootstrap_data\n", ": null\n"))
}
