package steps

import (
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
)

// explainMissingNode adds the cause to the step of a Machine without a healthy Node. It looks first for a
// Node that has registered without the right provider ID, then at what the Node reports, and then at
// what the instance reports. start is when the wait began.
func explainMissingNode(in *Input, unmet Unmet, start time.Time) Unmet {
	m := unmet.Object
	if specialCase, link := unmatchedNode(m); specialCase != NoSpecialCase {
		unmet.SpecialCase = specialCase
		unmet.Causes = []chain.Link{in.ChainReader().WithWarning(m.Node, link)}
		return unmet
	}

	unmet.Causes = in.ChainReader().CauseChainOf(m.Node, start)
	if len(unmet.Causes) == 0 {
		unmet.Causes = instanceExplanation(in, m, start)
	}

	switch {
	case m.HasJoined():
		// The Node went down after it joined, so the step's default advice applies.
	case in.Tree.Manager == tree.ManagedByControlPlane && !in.Tree.EverInitialized():
		unmet.SpecialCase = FirstControlPlaneMachine
	default:
		unmet.SpecialCase = NodeNeverJoined
	}

	if unmet.Condition.Message == "" && unmet.Condition.Reason == "NodeProvisioning" {
		unmet.Condition.Message = "its instance exists, but no Node has its provider ID"
	}
	return unmet
}

// instanceExplanation returns the provider's reason why an instance does not join, such as a failed script.
func instanceExplanation(in *Input, m *tree.Object, start time.Time) []chain.Link {
	links := in.ChainReader().CauseChainOf(m.Infrastructure, start)
	if !chain.RootCauseIsAtLeast(links, chain.ReportsDetails) {
		return nil
	}

	since := links[0].Since
	if !since.IsZero() && since.Before(start.Add(-clockSkew)) {
		return nil // it is about an earlier step
	}
	return links
}

// unmatchedNode finds a Node that has registered, but without the provider ID by which Cluster API looks for it.
func unmatchedNode(m *tree.Object) (SpecialCase, chain.Link) {
	if m.Node == nil || m.HasJoined() {
		return NoSpecialCase, chain.Link{}
	}

	link := chain.Link{Object: m.Node.Object, Since: m.Node.CreatedAt, Significance: chain.ReportsDetails}
	registered := "it has registered with the address of Machine " + m.Name
	machineProviderID := tree.ProviderID(m.Object)

	switch id := tree.ProviderID(m.Node.Object); {
	case id == "":
		link.Reason = "NoProviderID"
		link.Message = registered + ", but has no provider ID"
		return NodeLacksProviderID, link
	case machineProviderID != "" && id != machineProviderID:
		link.Reason = "ProviderIDMismatch"
		link.Message = chain.Sanitize(registered + ", but its provider ID is " + id + " instead of " + machineProviderID)
		return NodeHasOtherProviderID, link
	}
	return NoSpecialCase, chain.Link{}
}
