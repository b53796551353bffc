package steps

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/limits"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
)

// inPlaceDrains returns a step for each Machine whose Node is being drained for its update in place. A Node does
// not show when its drain began, so the step has no limit, and the pool's lack of progress decides its health.
func inPlaceDrains(in *Input) UnmetList {
	if in.Tree.Strategy != tree.InPlace {
		return nil
	}

	var found UnmetList
	for _, m := range in.Tree.Machines {
		if m.Node != nil && m.Node.AwaitsInPlaceDrain() && !m.Deleting {
			unmet := Unmet{Step: ReachDesiredReplicas, Object: m, SpecialCase: InPlaceDrain, Causes: []chain.Link{pendingDrainLink(m.Node)}}
			found = append(found, applyLimit(in, observation{unmet: unmet, limit: noLimit}))
		}
	}
	return found
}

func pendingDrainLink(node *tree.Object) chain.Link {
	return chain.Link{Object: node.Object, Significance: chain.ReportsWait, Reason: "DrainPending", Message: "its update waits for the drain that it has requested"}
}

// InPlaceDrainMayBeHidden reports whether an update in place has shown no progress for longer than one node
// should take, while the input lacks the Nodes. Nothing in the management cluster shows a refused drain.
func InPlaceDrainMayBeHidden(in *Input, found Result) bool {
	hasReadNodes := len(in.Tree.Nodes) > 0 || in.Tree.WorkloadCluster() != nil
	if !in.Tree.IsRollingOut() || !in.Tree.InPlaceUpdate.IsUnfinished() || hasReadNodes || !datesReboots(in.Tree) {
		return false
	}
	return slices.ContainsFunc(found.StillWaiting, func(unmet Unmet) bool {
		awaitsProgress := unmet.Step == ReachDesiredReplicas && unmet.ReportAs == Stalled && unmet.State == WithinLimit
		return awaitsProgress && !unmet.Since.IsZero() && in.isOverdue(unmet.Since, limits.InPlaceUpdate)
	})
}

// explainInPlaceStall finds the Node at which HyperShift's in-place update has stopped.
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
		link := chain.Link{Object: node.Object, Significance: chain.ReportsWait}
		switch update := node.NodeUpdate(); {
		case node.AwaitsInPlaceDrain():
			unmet.SpecialCase = InPlaceDrain
			link = pendingDrainLink(node)
		case update.HasBegun():
			link.Reason = "UpdatePending"
			link.Message = chain.Sanitize("it has not applied configuration " + update.Desired + "; the state of its update is " + cmp.Or(update.State, "not reported"))
		default:
			continue
		}

		unmet.Causes = append(in.ChainReader().CauseChainOf(node, unmet.Since), link)
		return unmet
	}
	return unmet
}

// datesReboots reports whether the input has a condition whose time would show that a node has rebooted.
func datesReboots(t *tree.Tree) bool {
	hasDatedNodeHealth := func(m *tree.Object) bool { return m.Condition("NodeHealthy").HasTime() }
	return t.Pool.Condition("AllNodesHealthy").HasTime() || slices.ContainsFunc(t.Machines, hasDatedNodeHealth)
}
