package machinepool

import (
	"testing"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func TestEmptyDomains(t *testing.T) {
	const choice = "length(var.failure_domains) > 0 ? var.failure_domains : var.cluster_failure_domains"
	testVariants(t, poolDomainsEmpty(), model.Warning, variants{
		"the first":      {choice, "[var.failure_domains[0]]"},
		"a round robin":  adding("resource \"aws_instance\" \"i\" {\ncount = var.replicas\navailability_zone = element(var.failure_domains, count.index)\n}"),
		"a modulo":       adding("resource \"aws_instance\" \"i\" {\ncount = var.replicas\navailability_zone = var.failure_domains[count.index % length(var.failure_domains)]\n}"),
		"a precondition": requiring("length(var.failure_domains) > 0"),
	}, variants{
		"coalescelist":         {choice, "coalescelist(var.failure_domains, var.cluster_failure_domains)"},
		"try":                  {choice, "[try(var.failure_domains[0], var.cluster_failure_domains[0])]"},
		"a guard":              {choice, "length(var.failure_domains) > 0 ? [var.failure_domains[0]] : var.cluster_failure_domains"},
		"one for each":         adding("resource \"aws_subnet\" \"s\" {\ncount = length(var.failure_domains)\navailability_zone = var.failure_domains[count.index]\n}"),
		"a need of any domain": requiring("length(local.domains) > 0"),
	})
}
