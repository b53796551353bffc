// Package plan computes the order in which a change of a managed topology upgrades the control
// plane and the worker pools. It restates Cluster API's planner as pure functions. The caller
// fills in missing facts, and marks them as assumed.
//
// A pin is a pool's own version. A pool without a pin follows the topology version, unless an
// annotation defers its upgrade.
//
// Compute says what the topology controller does with an accepted change. NextEdits says how a user
// can divide a refused change into edits that admission accepts one after another.
package plan

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"

// Input is everything that the order of steps depends on. Versions must have
// been parsed; the zero Version means "none".
type Input struct {
	// Create is true when the cluster does not exist yet; the fields about its
	// present state are then not read.
	Create bool
	// From and To are the old and the new topology version.
	From, To version.Version
	// ControlPlane is the version that the control plane object asks for.
	ControlPlane version.Version
	// Lowest is the lowest version that a control plane member runs; zero when
	// all of them run ControlPlane, or when it is not known.
	Lowest version.Version
	// ClassKnown is true when the ClusterClass was read.
	ClassKnown bool
	// ClassVersions are its kubernetesVersions in the order of the list.
	ClassVersions []version.Version
	// Extension is true when an upgrade plan extension decides the steps.
	Extension bool
	// Concurrency is how many pools of one kind roll at a time; below 1 means 1.
	Concurrency int
	// Pools in list order: MachineDeployments, then MachinePools.
	Pools []Pool
}

// Lane is the kind of a worker pool. The pools of the two kinds roll independently.
type Lane int

// The kinds of worker pools.
const (
	MachineDeployment Lane = iota
	MachinePool
)

// String returns the Kubernetes kind.
func (l Lane) String() string {
	if l == MachinePool {
		return "MachinePool"
	}
	return "MachineDeployment"
}

// Presence says whether a change keeps, adds or removes a pool.
type Presence int

// The presences.
const (
	Kept Presence = iota
	Added
	Removed
)

// Pool is one entry of the topology.
type Pool struct {
	Lane     Lane
	Name     string
	Presence Presence
	// Running is the version of the pool's object. If that is unknown, it is OldPin or else From, and
	// Assumed is true.
	Running version.Version
	Assumed bool
	// OldPin and Pin are the pool's own version before and after the change, or zero.
	OldPin, Pin version.Version
	// Back and WasBack say whether an annotation defers the pool's upgrade after and before the change;
	// see KeepBack.
	Back, WasBack bool
	// Manual is true if the pool's machines must be replaced by hand. It counts as upgrading until then.
	Manual bool
}

// String names the pool as findings do, "MachineDeployment/md-0".
func (p Pool) String() string { return p.Lane.String() + "/" + p.Name }

func (p *Pool) isPinned() bool { return !p.Pin.IsZero() }

func (p *Pool) wasPinned() bool { return !p.OldPin.IsZero() }

// followsTopology reports whether the pool exists on both sides and has no pin.
func (p *Pool) followsTopology() bool { return p.Presence == Kept && !p.isPinned() }

// isDeferred reports whether an annotation keeps the pool at its version. It has no effect on pinned or
// new pools.
func (p *Pool) isDeferred() bool { return p.Back && p.followsTopology() }

// wasDeferred reports whether an annotation kept the pool at its version before the change.
func (p *Pool) wasDeferred() bool { return p.WasBack && p.Presence == Kept && !p.wasPinned() }

// Mark holds the upgrade annotations of an entry.
type Mark struct {
	// Defer is the annotation defer-upgrade, Hold is hold-upgrade-sequence.
	Defer, Hold bool
}

// KeepBack reports for each entry of one list whether it keeps its version. Defer applies to its own
// entry, and Hold to its entry and all later ones.
func KeepBack(list []Mark) []bool {
	out := make([]bool, len(list))
	held := false
	for i, m := range list {
		held = held || m.Hold
		out[i] = held || m.Defer
	}
	return out
}
