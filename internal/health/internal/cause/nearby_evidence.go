package cause

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
)

// evidenceAround returns the abnormal conditions, failure messages and Events that may explain why a step
// is not done: first those of its own object, then of the pool, then of the cluster. It skips the pool's
// other Machines, which fail for their own reasons.
func evidenceAround(analysis Analysis, unmet steps.Unmet) []chain.Evidence {
	ownObjects := append(unmet.Object.WithProviderObjects(), unmet.Object.Node)
	near := slices.Concat(ownObjects, analysis.Tree.PoolLevelObjects, analysis.Tree.Infrastructure.Subtree())

	var all []chain.Evidence
	for _, o := range tree.DistinctNonNil(near...) {
		for _, e := range chain.EvidenceOf(o) {
			if !analysis.Tree.HasDedicatedRule(o, e.Condition) {
				all = append(all, e)
			}
		}
	}

	// A new machine may be failing as the one that it replaces did.
	if !steps.IsDeletion(unmet.Step) {
		all = append(all, chain.EvidenceOfFormerMachines(analysis.Tree)...)
	}

	clusterLevel := append(analysis.Tree.ClusterInfrastructure.Subtree(), analysis.Tree.Cluster)
	for _, o := range tree.DistinctNonNil(clusterLevel...) {
		if !slices.Contains(near, o) {
			all = append(all, chain.EvidenceOf(o)...)
		}
	}

	for i, e := range all {
		if e.Source == chain.FromCondition {
			all[i].Message = chain.Sanitize(withoutMachineItems(analysis, e.Condition))
		}
	}
	return all
}

// withoutMachineItems returns a condition's message without the items that repeat Machines of the
// input. A v1beta2 message is a list whose items begin with "* ".
func withoutMachineItems(analysis Analysis, c tree.Condition) string {
	if len(analysis.Tree.Machines) == 0 {
		return conditions.UsefulMessage(c)
	}
	if c.Role() == conditions.MachineSummary || conditions.QuotesMachine(c) {
		return ""
	}

	var kept []string
	for item := range strings.SplitSeq("\n"+conditions.UsefulMessage(c), "\n* ") {
		repeatsMachine := strings.HasPrefix(item, "Machine ") || strings.HasPrefix(item, "Machines ")
		if item = strings.TrimSpace(item); item != "" && !repeatsMachine {
			kept = append(kept, item)
		}
	}
	return strings.Join(kept, "; ")
}
