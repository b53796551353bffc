package machinepool

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

func poolDomainsUnused() Rule {
	return unusedRule("pool/domains-unused", model.Info, "failure_domains",
		unusedTexts{
			title:   "No resource uses var.failure_domains",
			meaning: "the MachinePool's zones (spec.failureDomains)",
			harm:    "instances are not placed in the zones that the MachinePool lists",
			advice:  "choose the zones or subnets of the instances from var.failure_domains, or add a precondition that the list is empty",
		},
		awsPool("length(var.failure_domains) > 0 ? var.failure_domains : var.cluster_failure_domains", "var.cluster_failure_domains"))
}
