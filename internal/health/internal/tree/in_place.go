package tree

import (
	"maps"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// InPlaceUpdate is the state of the nodes of a NodePool that are updated in place. The spec of such a Machine
// does not show what it runs, because Cluster API copies the MachineSet's new values to every Machine at once.
type InPlaceUpdate struct {
	// Target is the payload that the nodes are to get, and Completed the last one that reached all of them. Both
	// are zero unless an update is unfinished or TakenBack.
	Target, Completed Payload
	// FailedNode is the Node at which the upgrader has stopped, or "".
	FailedNode string
	// TakenBack is nil unless an edit was reverted before its update had finished.
	TakenBack *AbandonedUpdate
	Machines  map[*model.Object]InPlaceMachine
}

// IsUnfinished reports whether the upgrader has nodes left to update.
func (u InPlaceUpdate) IsUnfinished() bool { return u.Target.Hash != u.Completed.Hash }

// Payload is an ignition payload of a NodePool, with its OpenShift release.
type Payload struct{ Hash, Version string }

// AbandonedUpdate is what remains of an update in place after a revert. HyperShift restores no node.
type AbandonedUpdate struct {
	// Release is a newer release that HyperShift has recorded for NodesOnRelease of the nodes, or "".
	Release        string
	NodesOnRelease int
	// FailedNode is the Node at which the update had failed, and Failure is the upgrader's message about it. The
	// upgrader never withdraws that message. Both are empty if the Node is known to have recovered or to be gone.
	FailedNode, Failure string
}

// InPlaceMachine is how far one Machine is.
type InPlaceMachine struct {
	// UpToDate is nil if that is unknown.
	UpToDate *bool
	// Version is its OpenShift release, or else the version of its kubelet, or "".
	Version string
	// MayHaveBootedNewer is true if it may have been created with another payload than the completed one.
	MayHaveBootedNewer bool
	// Rebooting is true if its Node is down, and the update explains that.
	Rebooting bool
}

// NodeUpdate has the annotations in which a Node shows its update in place. HyperShift sets Desired to the hash
// of a payload, and the daemon on the Node sets Current when it has booted that payload. All are empty until the
// Node's first update.
type NodeUpdate struct {
	Current, Desired string
	// State is Working, Done or Degraded.
	State string
	// DesiredDrain is the daemon's request, such as drain-HASH or uncordon-HASH. AppliedDrain is the last one served.
	DesiredDrain, AppliedDrain string
}

// NodeUpdate reads the annotations of a Node.
func (o *Object) NodeUpdate() NodeUpdate {
	read := func(name string) string {
		value, _ := o.Annotation(MachineConfigPrefix + name)
		return value
	}
	return NodeUpdate{
		Current: read("currentConfig"), Desired: read("desiredConfig"), State: read("state"),
		DesiredDrain: read("desiredDrain"), AppliedDrain: read("lastAppliedDrain"),
	}
}

// HasBegun reports whether the Node has been told to update, and has not booted that payload yet.
func (n NodeUpdate) HasBegun() bool { return n.Desired != "" && n.Desired != n.Current }

// HasFailed reports whether the daemon could not update the Node.
func (n NodeUpdate) HasFailed() bool { return n.State == "Degraded" }

// isDoneWith is the test by which HyperShift's upgrader counts a Node as updated.
func (n NodeUpdate) isDoneWith(hash string) bool {
	return n.Current == hash && n.State == "Done" && n.DesiredDrain == n.AppliedDrain
}

// AwaitsInPlaceDrain reports whether a Node still waits for the drain before its in-place update.
func (o *Object) AwaitsInPlaceDrain() bool {
	n := o.NodeUpdate()
	return strings.HasPrefix(n.DesiredDrain, "drain-") && n.DesiredDrain != n.AppliedDrain
}

// HasNodesOfAllMachines reports whether the input has the Node of each Machine that has one.
func (t *Tree) HasNodesOfAllMachines() bool {
	lacksNode := func(m *Object) bool { return m.HasNode() && m.Node == nil }
	return t.InputHasAllMachines && len(t.Nodes) > 0 && !slices.ContainsFunc(t.Machines, lacksNode)
}

// withNodes replaces what the management cluster suggests about each machine with what its Node shows.
func (u InPlaceUpdate) withNodes(machines []*Object) InPlaceUpdate {
	if u.Target.Hash == "" {
		return u
	}

	u.Machines = maps.Clone(u.Machines)
	for _, m := range machines {
		if m.Node == nil {
			continue
		}

		node := m.Node.NodeUpdate()
		u.Machines[m.Object] = u.stateByNode(u.Machines[m.Object], node)
		if u.TakenBack != nil && u.TakenBack.FailedNode == m.Node.Name && !node.HasFailed() {
			u.TakenBack = &AbandonedUpdate{Release: u.TakenBack.Release, NodesOnRelease: u.TakenBack.NodesOnRelease}
		}
	}
	return u
}

func (u InPlaceUpdate) stateByNode(state InPlaceMachine, node NodeUpdate) InPlaceMachine {
	switch node.Current {
	case u.Target.Hash:
		state.Version = u.Target.Version
	case u.Completed.Hash:
		state.Version = u.Completed.Version
	case "": // The Node still runs the payload with which it was created.
		if !state.MayHaveBootedNewer {
			state.Version = u.Completed.Version
		}
	default: // It runs the payload of an update that was superseded or reverted, whose release only a Machine records.
		if state.Version == u.Completed.Version {
			state.Version = ""
		}
	}

	switch {
	case u.TakenBack == nil:
		state.UpToDate = new(node.isDoneWith(u.Target.Hash))
	case node.HasBegun(): // It goes on to the abandoned payload.
		state.UpToDate = new(false)
	case node.Current != "":
		state.UpToDate = new(node.Current == u.Target.Hash)
	case !state.MayHaveBootedNewer:
		state.UpToDate = new(true)
	}
	return state
}

// addInPlaceStateOfNodes adds what the Nodes show to the state of an update in place. It also counts the updated
// nodes, which the upgrader does not do while a node has failed.
func (b builder) addInPlaceStateOfNodes() {
	t := b.tree
	t.InPlaceUpdate = t.InPlaceUpdate.withNodes(t.Machines)

	if !t.InPlaceUpdate.IsUnfinished() || t.Counts.UpToDate != nil || !t.HasNodesOfAllMachines() {
		return
	}
	done := 0
	for _, node := range t.Nodes {
		if node.NodeUpdate().isDoneWith(t.InPlaceUpdate.Target.Hash) {
			done++
		}
	}
	t.Counts.UpToDate = &done
}
