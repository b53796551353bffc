package text

import (
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/plural"
)

// HiddenDrainNote is for an update in place that is slow, and whose Nodes were not read.
const HiddenDrainNote = "the update in place has shown no progress for longer than one node should take, " +
	"and only the hosted cluster shows whether a PodDisruptionBudget refuses a drain"

// maxNamedNodes keeps a note short.
const maxNamedNodes = 5

// RevertNotes say what remains of an update in place that was reverted. The pool is Healthy all the same,
// because HyperShift has nothing left to do.
func RevertNotes(t *tree.Tree) []string {
	abandoned := t.InPlaceUpdate.TakenBack
	if abandoned == nil {
		return nil
	}

	notes := []string{"an update in place of NodePool " + t.Pool.Name + " was taken back before it finished, and HyperShift does not undo it; " + reachedNodesText(t)}
	if abandoned.FailedNode == "" {
		return notes
	}

	lastKnown := "the last report about Node " + abandoned.FailedNode + " is that this update failed, so the Node may still be cordoned"
	for _, node := range t.Nodes {
		if node.Name == abandoned.FailedNode {
			lastKnown = "Node " + node.Name + " still reports that this update has failed"
		}
	}
	return append(notes, lastKnown+"; once its error is fixed, it installs the update that was taken back: "+chain.Sanitize(abandoned.Failure))
}

func reachedNodesText(t *tree.Tree) string {
	const untilNextUpdate = " until the pool gets another configuration or release"

	if !t.HasNodesOfAllMachines() {
		reached := "the nodes that it reached keep it"
		if abandoned := t.InPlaceUpdate.TakenBack; abandoned.Release != "" {
			reached += fmt.Sprintf(" (release %s, on at least %s)", abandoned.Release, plural.Count(abandoned.NodesOnRelease, "node"))
		}
		return reached + untilNextUpdate + "; explain names them if you pass --workload"
	}

	reached := lists.FilterMap(t.Nodes, func(node *tree.Object) (string, bool) {
		update := node.NodeUpdate()
		return node.Name, update.HasBegun() || update.Current != "" && update.Current != t.InPlaceUpdate.Target.Hash
	})
	if len(reached) == 0 {
		return "it has updated none of the pool's present Nodes"
	}
	return "the Nodes that it reached (" + lists.JoinAtMost(reached, maxNamedNodes) + ") keep it" + untilNextUpdate
}
