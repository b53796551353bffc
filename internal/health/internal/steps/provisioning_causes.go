package steps

import (
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// WithCauses adds the causes to a step that is within its limit. Find does not compute those, because a
// large rollout has many such steps, and only one is shown.
func WithCauses(in *Input, unmet Unmet) Unmet {
	switch {
	case len(unmet.Causes) > 0:
		return unmet // they were already needed to apply the limit
	case unmet.Object.IsMachine() && slices.Contains([]Step{BootstrapData, CreateInstance, JoinNode}, unmet.Step):
		return explainProvisioning(in, unmet, provisioningTimes(in, unmet).lastSuccessAt)
	case in.Tree.IsPoolLevel(unmet.Object):
		unmet.Causes = lists.Filter(poolCauses(in, unmet), func(l chain.Link) bool { return l.Significance > chain.ReportsNothing })
	}
	return unmet
}

func explainProvisioning(in *Input, unmet Unmet, start time.Time) Unmet {
	if unmet.Step == JoinNode {
		return explainMissingNode(in, unmet, start)
	}

	unmet.Causes = in.ChainReader().CauseChainOrNoReason(responsibleObject(unmet.Object, unmet.Step), unmet.Condition, start)
	if chain.RootCauseIsAtLeast(unmet.Causes, chain.ReportsError) {
		unmet.ReportAs = Blocking // even if the Machine itself is silent
	}
	return unmet
}

// responsibleObject returns the provider's object that performs a step, or nil if the input lacks it.
func responsibleObject(o *tree.Object, step Step) *tree.Object {
	if step == BootstrapData {
		return o.BootstrapConfig
	}
	return o.Infrastructure
}
