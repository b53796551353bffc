// Package health says whether a pool of machines is all right and, if not, why. It finds
// blockers, stalls, remediation loops, stuck deletions and conditions that have failed for
// too long. It serves every Cluster API pool and the workload of a HyperShift NodePool.
//
// It reads status only. Which machines are up to date is decided by the caller.
package health

import (
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
)

// Input is a pool with the objects that belong to it.
type Input struct {
	Now time.Time
	// Snapshot holds the objects that Machines refer to, and MachineHealthChecks.
	Snapshot *checks.Snapshot
	// Relations are those of Snapshot. Without them, the report makes its own.
	Relations *Relations

	// Pool is what findings are about.
	Pool *checks.Object
	// Workload is the Cluster API object that manages the machines: the pool itself, or the
	// MachineDeployment or MachineSet of a NodePool. It is nil when the input lacks it.
	Workload *checks.Object
	// Cluster is the pool's Cluster, and Infrastructure the provider's object behind a
	// MachinePool. Both may be nil.
	Cluster, Infrastructure *checks.Object
	// Parent is the Cluster or HostedCluster whose deletion takes the pool along, or nil.
	Parent   *checks.Object
	Sets     []Set
	Machines []*checks.Object
	// Current are the Machines and MachineSets that match the spec. A rollout waits for them,
	// but not for outdated ones.
	Current map[*checks.Object]bool
	// AllMachines is true when no Machine of the pool is missing from the input.
	AllMachines bool
	// Ignore lists condition types of Pool that the caller judges itself.
	Ignore []string

	Manager  Manager
	Strategy Strategy
	Work     Work
	Paused   bool
	// Empty is true when the pool is meant to have no machines.
	Empty bool
}

// Set is a MachineSet with its Machines.
type Set struct {
	Object   *checks.Object
	Machines []*checks.Object
	// Counted is how many machines its status reports.
	Counted int
}

// Manager is what creates and deletes a pool's machines.
type Manager int

// The managers.
const (
	MachineSets Manager = iota
	ControlPlane
	// Provider manages the instances of a MachinePool or a managed control plane.
	Provider
)

// Strategy is how outdated machines become current.
type Strategy int

// The strategies.
const (
	Replace Strategy = iota
	OnDelete
	// InPlace reboots nodes into their new configuration.
	InPlace
)

// Work is what a pool has left to do, going by its spec and counters.
type Work int

// The kinds of work.
const (
	NoWork Work = iota
	// Scaling means too few, too many or unavailable machines.
	Scaling
	Rollout
)

// Report is the result of the analysis.
type Report struct {
	Input
	// Blockers hold the work that the pool has left. Latent ones hold nothing now, but
	// would hold the next rollout.
	Blockers, Latent []Blocker
	// Expect says whether a lack of progress is a stall. The caller sets it before it calls
	// Diagnose, because it depends on the state, which depends on the blockers.
	Expect Expectation

	// Stuck is the diagnosis of a deletion, a remediation loop or a stall.
	Stuck Diagnosis
	// Overdue are the conditions that have differed for longer than their class allows.
	Overdue []Problem

	// Assessment is set by Assess.
	Assessment Assessment

	facts Facts
	holds []Hold
	// obstacles keep the pool from advancing. Unlike Blockers, they hold no wait by design.
	obstacles []Blocker
	wanted    []checks.Reference
	// conditions caches what was read of each object.
	conditions map[*checks.Object][]Condition
}

// Problem is something wrong that one object shows.
type Problem struct {
	Object *checks.Object
	At     checks.Value
	// Message quotes the controller where it says anything.
	Message string
	// Condition is the one that is quoted, if any.
	Condition Condition

	// role is that of the quoted condition.
	role role
	// since is when the problem began, zero when unknown.
	since time.Time
}

// Subject is "Kind/name".
func (p Problem) Subject() string { return p.Object.Kind + "/" + p.Object.Name }

// Related turns the problem into a detail of a finding.
func (p Problem) Related() checks.Related {
	return checks.Related{Subject: p.Subject(), Message: p.Message, Position: p.Object.At(p.At)}
}

// Analyze finds the blockers of a pool.
func Analyze(in Input) *Report {
	r := &Report{Input: in, conditions: map[*checks.Object][]Condition{}}
	r.findBlockers()
	if !r.Moves() {
		r.Latent, r.Blockers = append(r.Latent, r.Blockers...), nil
	}
	return r
}

// Moves reports whether the pool has work left, even if its counters do not show it.
func (r *Report) Moves() bool {
	return r.Work != NoWork ||
		slices.ContainsFunc(r.Machines, deleting) ||
		slices.ContainsFunc(r.Blockers, func(b Blocker) bool { return b.decisive })
}

// of reads the conditions of an object, which may be nil.
func (r *Report) of(o *checks.Object) []Condition {
	list, ok := r.conditions[o]
	if !ok && o != nil {
		list = slices.DeleteFunc(Conditions(o), func(c Condition) bool { return isLeftover(o, c) })
		r.conditions[o] = list
	}
	return list
}

// isLeftover is true for the etcd condition that a KubeadmControlPlane sets to Unknown before
// it is initialized. With external etcd, it never writes that condition again.
func isLeftover(o *checks.Object, c Condition) bool {
	return c.Type == "EtcdClusterHealthy" && c.Status == "Unknown" &&
		o.Find("spec", "kubeadmConfigSpec", "clusterConfiguration", "etcd", "external").Exists()
}

// condition finds a condition by type. It is zero when absent.
func (r *Report) condition(o *checks.Object, typ string) Condition {
	for _, c := range r.of(o) {
		if c.Type == typ {
			return c
		}
	}
	return Condition{}
}

// owners are the objects that report on the pool as a whole. The conditions of an old,
// empty MachineSet are leftovers.
func (r *Report) owners() []*checks.Object {
	out := present(r.Pool, r.Workload, r.Infrastructure)
	for _, set := range r.Sets {
		if r.inUse(set) {
			out = append(out, set.Object)
		}
	}
	return present(out...)
}

func (r *Report) inUse(set Set) bool {
	wanted, _ := set.Object.Get("spec", "replicas").Int()
	return r.Current[set.Object] || set.Counted > 0 || len(set.Machines) > 0 || wanted > 0
}

// backing are the infrastructure machine and the bootstrap config of a Machine, as far as
// the input has them.
func (r *Report) backing(m *checks.Object) []*checks.Object {
	var out []*checks.Object
	for _, ref := range []checks.Value{m.Get("spec", "infrastructureRef"), m.Get("spec", "bootstrap", "configRef")} {
		if o, ok := r.Snapshot.Get(checks.RefKind(ref), m.Namespace, ref.Get("name").Text()); ok {
			out = append(out, o)
		}
	}
	return out
}

// present drops nil and repeated entries from a short list.
func present(objects ...*checks.Object) []*checks.Object {
	var out []*checks.Object
	for _, o := range objects {
		if o != nil && !slices.Contains(out, o) {
			out = append(out, o)
		}
	}
	return out
}

// lasting reports whether a condition has had its status for longer than a step takes.
func (r *Report) lasting(c Condition) bool { return r.Now.Sub(c.Changed) >= Startup }

func created(o *checks.Object) time.Time { return o.Find("metadata", "creationTimestamp").Time() }

func deleted(o *checks.Object) time.Time { return o.Find("metadata", "deletionTimestamp").Time() }

func deleting(o *checks.Object) bool { return o.Find("metadata", "deletionTimestamp").Exists() }

func hasNode(m *checks.Object) bool { return m.Find("status", "nodeRef", "name").Exists() }

func isMachine(o *checks.Object) bool { return o.Kind == "Machine" }

// SpecEdited is when a manager of the spec last wrote an object, zero if not recorded.
func SpecEdited(o *checks.Object) time.Time {
	var at time.Time
	for _, entry := range o.Get("metadata", "managedFields").Items() {
		if entry.Find("subresource").Text() == "" && entry.Get("fieldsV1", "f:spec").Present() {
			at = latest(at, entry.Find("time").Time())
		}
	}
	return at
}

func latest(times ...time.Time) time.Time { return slices.MaxFunc(times, time.Time.Compare) }
