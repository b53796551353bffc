package machinepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func poolBootstrapUnused() Rule {
	return unusedRule("pool/bootstrap-unused", model.Warning, contract.BootstrapData,
		unusedTexts{
			title:   "No resource uses var.bootstrap_data",
			meaning: "the configuration with which an instance joins the cluster",
			harm:    "no instance can join the cluster",
			advice:  "pass var.bootstrap_data to the instances in their user data",
		},
		awsPool("payload = var.bootstrap_data", `payload = "none"`, ": var.bootstrap_data\n", ": null\n"))
}
