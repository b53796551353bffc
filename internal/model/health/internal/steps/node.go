package steps

import (
	"cmp"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/tree"
)

// explainMissingNode completes the unmet step u of a Machine without a healthy Node. It sets Causes
// (what the Node or the instance reports since start, the root cause first) and Situation (a special
// case with its own advice).
func explainMissingNode(p *Pool, u Unmet, start time.Time) Unmet {
	m := u.Object
	if situation, link := unmatchedNode(m); situation != NoSituation {
		u.Situation = situation
		u.Causes = []chain.Link{p.ChainReader().WithWarning(m.Node, link)}
		return u
	}

	u.Causes = p.ChainReader().ChainOf(m.Node, start)
	if len(u.Causes) == 0 {
		u.Causes = instanceExplanation(p, m, start)
	}

	switch {
	case m.HasJoined():
		// The Node went down after it joined, so the step's default advice applies.
	case p.Tree.Manager == tree.ControlPlane && !p.Tree.EverInitialized():
		u.Situation = FirstControlPlaneMachine
	default:
		u.Situation = NodeNeverJoined
	}

	if u.Condition.Message == "" && u.Condition.Reason == "NodeProvisioning" {
		u.Condition.Message = "its instance exists, but no Node has its provider ID"
	}
	return u
}

// instanceExplanation returns the provider's reason why an instance does not join, such as a failed script.
func instanceExplanation(p *Pool, m *tree.Object, start time.Time) []chain.Link {
	links := p.ChainReader().ChainOf(m.Infrastructure, start)
	if !chain.CauseIsAtLeast(links, chain.ReportsDetails) {
		return nil
	}

	since := links[0].Since
	if !since.IsZero() && since.Before(start.Add(-clockSkew)) {
		return nil // it is about an earlier step
	}
	return links
}

// unmatchedNode finds a Node that has registered, but without the provider ID by which Cluster API looks for it.
func unmatchedNode(m *tree.Object) (Situation, chain.Link) {
	if m.Node == nil || m.HasJoined() {
		return NoSituation, chain.Link{}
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
	return NoSituation, chain.Link{}
}

// explainInPlaceStall finds the Node at which HyperShift's in-place update has stopped.
func explainInPlaceStall(p *Pool, u Unmet) Unmet {
	// A cause outside the Nodes takes precedence.
	if len(u.Causes) > 0 && u.Causes[0].Object.Kind != "Node" {
		return u
	}

	u.Situation = InPlaceStall
	if chain.CauseIsAtLeast(u.Causes, chain.ReportsError) {
		return u
	}

	for _, node := range p.Tree.Nodes {
		current, _ := node.Annotation(tree.MachineConfigPrefix + "currentConfig")
		desired, _ := node.Annotation(tree.MachineConfigPrefix + "desiredConfig")
		state, _ := node.Annotation(tree.MachineConfigPrefix + "state")
		link := chain.Link{Object: node.Object, Significance: chain.ReportsWait}

		switch {
		case node.AwaitsInPlaceDrain():
			u.Situation = InPlaceDrain
			link.Reason = "DrainPending"
			link.Message = "its update waits for the drain that it has requested"
		case desired != "" && desired != current:
			link.Reason = "UpdatePending"
			link.Message = chain.Sanitize("it has not applied configuration " + desired + "; the state of its update is " + cmp.Or(state, "not reported"))
		default:
			continue
		}

		u.Causes = append(p.ChainReader().ChainOf(node, u.Since), link)
		return u
	}
	return u
}
