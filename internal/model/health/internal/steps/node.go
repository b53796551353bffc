package steps

import (
	"cmp"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/tree"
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

// explainInPlaceStall finds the Node at which HyperShift's in-place update has stopped. The update sets a
// Node's annotation desiredConfig, and is done with that Node when currentConfig has the same value.
func explainInPlaceStall(in *Input, unmet Unmet) Unmet {
	// A cause outside the Nodes takes precedence.
	if len(unmet.Causes) > 0 && unmet.Causes[0].Object.Kind != "Node" {
		return unmet
	}

	unmet.SpecialCase = InPlaceStall
	if chain.RootCauseIsAtLeast(unmet.Causes, chain.ReportsError) {
		return unmet
	}

	for _, node := range in.Tree.Nodes {
		current, _ := node.Annotation(tree.MachineConfigPrefix + "currentConfig")
		desired, _ := node.Annotation(tree.MachineConfigPrefix + "desiredConfig")
		state, _ := node.Annotation(tree.MachineConfigPrefix + "state")
		link := chain.Link{Object: node.Object, Significance: chain.ReportsWait}

		switch {
		case node.AwaitsInPlaceDrain():
			unmet.SpecialCase = InPlaceDrain
			link.Reason = "DrainPending"
			link.Message = "its update waits for the drain that it has requested"
		case desired != "" && desired != current:
			link.Reason = "UpdatePending"
			link.Message = chain.Sanitize("it has not applied configuration " + desired + "; the state of its update is " + cmp.Or(state, "not reported"))
		default:
			continue
		}

		unmet.Causes = append(in.ChainReader().CauseChainOf(node, unmet.Since), link)
		return unmet
	}
	return unmet
}
