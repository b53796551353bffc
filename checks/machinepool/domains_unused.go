package machinepool

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

func poolDomainsUnused() Rule {
	return unusedRule("pool/domains-unused", model.Info, "failure_domains",
		"The failure domains have no effect", "instances are not placed where the user wants them",
		awsPool("length(var.failure_domains) > 0 ? var.failure_domains : var.cluster_failure_domains", "var.cluster_failure_domains"))
}
