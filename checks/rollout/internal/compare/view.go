package compare

import (
	"iter"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Change is a compared change. Rules only read it.
type Change struct {
	// Input has both sides as they were given. Its Base is empty instead of nil.
	Input
	// Before has the objects of the base. After has those of the input, and those of the base
	// that the input does not replace.
	Before, After State

	m *assessment
}

func newChange(m *assessment) *Change {
	return &Change{Input: m.Input, Before: State{m.before}, After: State{m.after}, m: m}
}

// State finds objects on one side of a change.
type State struct{ w *world }

// Find returns nil if this side lacks the object.
func (s State) Find(gk model.GroupKind, namespace, name string) *model.Object {
	return s.w.find(gk, namespace, name)
}

// List has the objects of a kind in a namespace, or in all for the empty one.
func (s State) List(gk model.GroupKind, namespace string) []*model.Object {
	return s.w.list(gk, namespace)
}

// Resolve follows the reference at a path of an object. It returns nil if this side lacks the target.
func (s State) Resolve(o *model.Object, path ...string) *model.Object {
	return s.w.resolve(o, path...)
}

// Content is an object as Cluster API's code takes it, nil if there is none or it cannot be read.
func (s State) Content(o *model.Object) engine.Object { return s.w.data(o) }

// Pools lists the pools that have a verdict of their own, in the order of the report.
func (c *Change) Pools() iter.Seq[Pool] { return c.m.views(c.m.pools) }

// PlainPools lists those of Pools that no topology generates.
func (c *Change) PlainPools() iter.Seq[Pool] { return c.m.views(c.m.plain) }

// AffectedPools lists every pool whose new machines the change can affect. Besides Pools, these
// are the pools of the base whose templates the input edits, which have no verdict, and those
// of new Clusters that share the verdicts of an equal one.
func (c *Change) AffectedPools() iter.Seq[Pool] {
	return func(yield func(Pool) bool) {
		for _, pools := range [][]*pool{c.m.pools, c.m.unjudged} {
			for _, p := range pools {
				if !yield(c.m.view(p)) {
					return
				}
			}
		}

		for _, cluster := range c.m.alike {
			for _, like := range cluster.pools {
				p := c.m.view(like)
				p.Object = cluster.Object
				p.Namespace = cluster.Namespace
				p.Cluster = cluster.Name
				if !yield(p) {
					return
				}
			}
		}
	}
}

// OtherPools lists the pools of some namespaces that exist after the change and that AffectedPools
// lacks, whatever the user selects. They have no verdict. Each call generates their topologies.
func (c *Change) OtherPools(inNamespace func(string) bool) iter.Seq[Pool] {
	return c.m.views(c.m.otherPools(inNamespace))
}

// Topology is a Cluster with spec.topology that the change reaches.
type Topology struct {
	Cluster *model.Object
	// OnlyInBase is true if the input lacks the Cluster, and changes its class.
	OnlyInBase bool
	// Class is nil if neither side has it. Templates are those of the class that were found.
	Class     *model.Object
	Templates []*model.Object

	t *topology
}

// Topologies lists the Clusters of the input that have a topology, and those of the base whose class changes.
func (c *Change) Topologies() iter.Seq[Topology] {
	return func(yield func(Topology) bool) {
		for _, t := range c.m.topologies {
			view := Topology{Cluster: t.new, OnlyInBase: t.new == t.old, t: t}
			if b := t.after.blueprint; b != nil {
				view.Class = b.class
				view.Templates = b.uses[1:]
			}
			if !yield(view) {
				return
			}
		}
	}
}

// Pools lists the control plane, then the entries of the topology.
func (t Topology) Pools() iter.Seq[Pool] { return t.t.assessment.views(t.t.pools) }

// Refusals are what admission says against the objects of the input.
func (c *Change) Refusals() []Refusal { return c.m.refusals }

// RefusedDeletions are what admission says against deleting the classes that the input drops.
func (c *Change) RefusedDeletions() []Refusal { return c.m.removals }

// Refuses reports whether admission refuses the change of an object.
func (c *Change) Refuses(o *model.Object) bool { return c.m.refuses(o) }

// Orders lists the pairs of objects that admission accepts in one order only.
func (c *Change) Orders() []Order { return c.m.orders }

// Rivals maps each object that is defined more than once to its other definitions in the input.
func (c *Change) Rivals() map[*model.Object][]*model.Object { return c.m.rivals }

// ClusterOf names the Cluster that an object belongs to.
func (c *Change) ClusterOf(o *model.Object) string { return c.m.clusters.Of(o) }

// IsControlPlane reports whether objects of a kind are control planes.
func (c *Change) IsControlPlane(gk model.GroupKind) bool { return c.m.controls(gk) }

// Generated reports whether a topology generates an object, so that an edit of it does not last.
func (c *Change) Generated(o *model.Object) bool { return c.m.generated(o) }

// GeneratedInInput lists the objects of the input that exist and that a topology generates.
func (c *Change) GeneratedInInput() []*model.Object { return c.m.owned }

// Moved reports whether the Kubernetes version of an object changes.
func (c *Change) Moved(o *model.Object) bool { return c.m.moved(o) }

// AutoUpgraded is the version to which an upgrade channel of AKS has taken a control plane,
// zero if the base shows none.
func (c *Change) AutoUpgraded(plane *model.Object) version.Version { return c.m.autoUpgraded(plane) }

// ControllerRelease is the release of a provider's controller on each side, zero where nothing shows it.
func (c *Change) ControllerRelease(name string) (before, after install.ProviderRelease) {
	return c.m.controllerRelease(name)
}

// FollowsBootstrapConfig reports whether editing a pool's bootstrap configuration replaces its machines.
func (c *Change) FollowsBootstrapConfig(owner *model.Object) bool {
	return c.m.followsBootstrapConfig(owner)
}

// NewTriggers lists the values that the change adds to an object, and that mark healthy machines for remediation.
func (c *Change) NewTriggers(o *model.Object) []Trigger { return c.m.newTriggers(o) }

// RefusedOrderRemedy is set if admission refuses a template only for the order of its arguments.
func (c *Change) RefusedOrderRemedy(o *model.Object) OrderRemedy { return c.m.refusedOrderRemedy(o) }

// Equal reports whether two values can be read and say the same.
func Equal(old, changed model.Value) bool {
	list, err := edits(old, changed)
	return err == nil && len(list) == 0
}

// FirstEdit finds where two values first differ: the path of the field, and the value to point at.
func FirstEdit(old, changed model.Value) (path string, at model.Value, found bool) {
	list, err := edits(old, changed)
	if err != nil || len(list) == 0 {
		return "", model.Value{}, false
	}
	return list[0].value().Path(), list[0].at, true
}

// SpecEdits lists how the specs of two objects differ.
func SpecEdits(old, changed *model.Object) []Cause {
	list, _ := edits(old.Get("spec"), changed.Get("spec")) // admission reports what cannot be read
	return lists.Map(list, source{old: old, new: changed}.cause)
}

// EntryOf names the part of a Cluster's topology from which an object is generated.
func EntryOf(generated *model.Object) string {
	entry := "spec.topology.controlPlane"
	for _, lane := range lanes {
		if name, ok := generated.Label(lane.label); ok {
			entry = "entry " + name + " of spec.topology.workers." + lane.list
		}
	}
	return entry
}

// VariableAt names the variable of a class or Cluster that a path is in, if any.
func VariableAt(o *model.Object, path string) string {
	return item(o, "variables", path).Get("name").Text()
}
