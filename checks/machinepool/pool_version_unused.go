package machinepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func poolVersionUnused() Rule {
	return unusedRule("pool/version-unused", model.Warning, contract.Version,
		unusedTexts{
			title:   "No resource uses var.kubernetes_version",
			meaning: "the Kubernetes version of the MachinePool",
			harm:    "upgrading the MachinePool has no effect on its instances",
			advice:  "choose the machine image by var.kubernetes_version, and make a new version replace the instances",
		},
		awsPool("triggers_replace = var.kubernetes_version", "triggers_replace = \"v1\"", `try(split("+", var.kubernetes_version)[0], "latest")`, `"latest"`))
}
