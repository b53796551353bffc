package tree

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// NodeState says whether a Machine has a working Node.
type NodeState int

// The states.
const (
	// NodeUndecided is a Node that Cluster API cannot inspect or match, or that lacks only its network plugin.
	NodeUndecided NodeState = iota
	// NodeReady is a Node that runs pods, even if it is under pressure.
	NodeReady
	// NodeFailed is a Node that has never joined, is not Ready, or has been deleted.
	NodeFailed
)

// NodeState returns the state of a Machine's Node.
func (o *Object) NodeState() NodeState {
	// The Node itself is in the input only if the workload cluster was read.
	ofNode, ofMachine := o.Node.Condition("Ready"), o.Condition("NodeReady", "NodeHealthy")
	switch {
	case o.Node != nil && !o.HasJoined():
		return NodeUndecided // It has registered, but without the Machine's provider ID.
	case ofNode.True(), ofMachine.True() && ofNode.Type == "":
		return NodeReady
	case ofMachine.True():
		return NodeUndecided // The Machine does not yet report that its Node is down.
	case conditions.LacksNetwork(ofNode.Message), conditions.LacksNetwork(ofMachine.Message):
		return NodeUndecided
	case !o.HasJoined(), conditions.ReportsNodeDown(ofMachine):
		return NodeFailed
	}
	return NodeUndecided
}

func (t *Tree) allNodesAreDown() bool {
	joined := lists.Filter(t.Machines, (*Object).HasJoined)
	mayWork := func(m *Object) bool {
		return m.NodeState() == NodeReady || m.Condition("NodeReady", "NodeHealthy").Type == ""
	}
	return len(joined) >= 2 && !slices.ContainsFunc(joined, mayWork)
}
