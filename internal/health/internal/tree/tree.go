package tree

import (
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Input is a pool with the objects that the caller has linked to it. Tree describes them.
type Input struct {
	Facts

	Snapshot  *model.Snapshot
	Relations *Relations
	// WorkloadCluster replaces the Nodes of Snapshot, unless it is nil.
	WorkloadCluster *WorkloadCluster
	// IncludeAll also reads objects that cannot be a cause, such as those of a provisioned Machine.
	IncludeAll bool

	Pool           *model.Object
	ClusterAPIPool *model.Object
	Cluster        *model.Object
	Infrastructure *model.Object
	Parent         *model.Object
	Sets           []InputSet
	Machines       []*model.Object

	UpToDate           map[*model.Object]bool
	WatchSawProgressAt map[model.Reference]time.Time
}

// InputSet is a MachineSet with its Machines.
type InputSet struct {
	Object   *model.Object
	Machines []*model.Object
	// Counted is how many machines its status reports.
	Counted int
}

// Facts are the results of comparing the pool's spec with its machines, which precedes the health check.
type Facts struct {
	Manager  Manager
	Strategy Strategy
	Counts   Counts
	Work     Work
	Paused   bool
	// InputHasAllMachines is true when no Machine of the pool is missing from the input.
	InputHasAllMachines bool
	// Converged is true if a pool without machines runs the version that it should.
	Converged bool
	// HasKnownChange is true if the caller has found an edit that has yet to reach the machines.
	HasKnownChange bool
	// ConditionsWithRules lists condition types of the pool that a rule for its kind reports, such as
	// a NodePool's ValidReleaseImage. The general handling of conditions skips them.
	ConditionsWithRules []string

	// InPlaceUpdate is zero except for a NodePool that updates its nodes in place.
	InPlaceUpdate InPlaceUpdate
}

// Counts are numbers of machines, nil when not known.
type Counts struct{ Desired, Total, UpToDate, Available *int }

// Manager is what creates and deletes a pool's machines.
type Manager int

// The managers.
const (
	ManagedByMachineSets Manager = iota
	ManagedByControlPlane
	// ManagedByProvider is for the instances of a MachinePool.
	ManagedByProvider
	// NoMachines is a hosted control plane, or a NodePool whose machines the user provides.
	NoMachines
)

// Strategy is how outdated machines are brought up to date.
type Strategy int

// The strategies.
const (
	Replace Strategy = iota
	OnDelete
	// InPlace reboots nodes into their new configuration.
	InPlace
)

// Work is what a pool has left to do, according to its spec and counters.
type Work int

// The kinds of work.
const (
	NoWork Work = iota
	// Scaling means too few, too many or unavailable machines.
	Scaling
	// Rollout means that machines are being replaced, or will be at the next reconcile.
	Rollout
)

// Tree is a pool with everything that can explain its health. An object that the input lacks is nil.
type Tree struct {
	Facts

	Pool *Object
	// ClusterAPIPool is the pool itself, or the MachineDeployment or MachineSet of a NodePool.
	ClusterAPIPool *Object
	// Infrastructure is the provider's object behind a MachinePool.
	Infrastructure *Object
	Sets           []Set
	Machines       []*Object
	Nodes          []*Object
	// PoolLevelObjects are Pool, ClusterAPIPool, Infrastructure and the MachineSets in use.
	PoolLevelObjects []*Object

	// ParentCluster is the Cluster or HostedCluster whose deletion also deletes the pool.
	ParentCluster         *Object
	Cluster               *Object
	ClusterInfrastructure *Object
	ControlPlane          *Object
	// Class is read only while the Cluster's topology is not reconciled.
	Class *Object

	WantsNoMachines bool
	Availability    Availability

	// AllNodesAreDown is true if at least two Machines have joined, and none of them has a working Node.
	AllNodesAreDown bool
	// WorkloadClusterIsUnreachable is true if Cluster API has lost its connection, so that every Node's state is stale.
	WorkloadClusterIsUnreachable bool
	// IsUpdatingInPlace is true while HyperShift or an extension of Cluster API updates machines in place.
	IsUpdatingInPlace bool
	// RolloutIsInDoubt is true if only a message in unknown words could tell whether the machines are outdated.
	RolloutIsInDoubt bool

	healthChecks   []*Object
	objects        map[*model.Object]*Object
	orderedObjects []*Object
	in             Input
}

// Set is a MachineSet with its Machines.
type Set struct {
	*Object
	Machines []*Object
	// Counted is how many machines its status reports.
	Counted int
}

// ObjectFor returns the parsed form of an object. One that is not in the tree is parsed on each call.
func (t *Tree) ObjectFor(source *model.Object) *Object {
	if o, found := t.objects[source]; found {
		return o
	}
	return t.in.read(source)
}

// IsPoolLevel reports whether an object's status describes the pool as a whole.
func (t *Tree) IsPoolLevel(o *Object) bool { return slices.Contains(t.PoolLevelObjects, o) }

// HasDedicatedRule reports whether a rule for the pool's kind reports the condition.
func (t *Tree) HasDedicatedRule(o *Object, c Condition) bool {
	return o == t.Pool && slices.Contains(t.ConditionsWithRules, c.Type)
}

// DistinctNonNil drops nil and repeated entries from a short list.
func DistinctNonNil(objects ...*Object) []*Object {
	out := make([]*Object, 0, len(objects))
	for _, o := range objects {
		if o != nil && !slices.Contains(out, o) {
			out = append(out, o)
		}
	}
	return out
}

// KnownGreater reports whether both counts are known, and the first is larger.
func KnownGreater(a, b *int) bool {
	if a == nil || b == nil {
		return false
	}
	return *a > *b
}

// KnownUnequal reports whether both counts are known, and not the same.
func KnownUnequal(a, b *int) bool { return KnownGreater(a, b) || KnownGreater(b, a) }
