package compare

import (
	"iter"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Change is the result of comparing the base (the old state) with the input (the new state), as rules
// see it. Each pool (a control plane or worker pool) has a verdict: whether its machines are replaced.
type Change struct {
	// Input has both states as they were given. Its Base is empty instead of nil.
	Input
	// Before has the objects of the base. After has those of the input, and those of the base
	// that the input does not replace.
	Before, After State

	assessment *assessment
}

func newChange(m *assessment) *Change {
	return &Change{Input: m.Input, Before: State{m.oldStore}, After: State{m.newStore}, assessment: m}
}

// State finds objects before or after a change.
type State struct{ store *objectStore }

// Find returns nil if the state lacks the object.
func (s State) Find(gk model.GroupKind, namespace, name string) *model.Object {
	return s.store.find(gk, namespace, name)
}

// List returns the objects of a kind in a namespace, or in all namespaces if namespace is empty.
func (s State) List(gk model.GroupKind, namespace string) []*model.Object {
	return s.store.list(gk, namespace)
}

// Resolve follows the reference at a path of an object. It returns nil if the state lacks the target.
func (s State) Resolve(o *model.Object, path ...string) *model.Object {
	return s.store.resolve(o, path...)
}

// Content returns an object as decoded JSON, or nil if o is nil or cannot be decoded.
func (s State) Content(o *model.Object) engine.Object { return s.store.data(o) }

// Pools lists the pools that have a verdict of their own, in the order of the report.
func (c *Change) Pools() iter.Seq[Pool] { return c.assessment.poolViews(c.assessment.pools) }

// StandalonePools lists those of Pools that no topology generates.
func (c *Change) StandalonePools() iter.Seq[Pool] {
	return c.assessment.poolViews(c.assessment.standalonePools)
}

// AffectedPools lists every pool whose future machines the change can affect. Besides Pools, these are
// pools of the base whose templates the input edits, and pools of new Clusters that reuse the verdicts
// of an equal Cluster.
func (c *Change) AffectedPools() iter.Seq[Pool] {
	return func(yield func(Pool) bool) {
		for _, pools := range [][]*pool{c.assessment.pools, c.assessment.poolsWithoutVerdict} {
			for _, p := range pools {
				if !yield(c.assessment.poolView(p)) {
					return
				}
			}
		}

		for _, cluster := range c.assessment.duplicateClusters {
			for _, shared := range cluster.pools {
				p := c.assessment.poolView(shared)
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

// OtherPools lists the pools that the change does not affect, in the namespaces that inNamespace
// accepts and regardless of the user's filters. They have no verdict. Each call generates their
// topologies again.
func (c *Change) OtherPools(inNamespace func(string) bool) iter.Seq[Pool] {
	return c.assessment.poolViews(c.assessment.otherPools(inNamespace))
}

// Topology is a Cluster with spec.topology that the change reaches.
type Topology struct {
	Cluster *model.Object
	// OnlyInBase is true if the input lacks the Cluster, and changes its class.
	OnlyInBase bool
	// Class is nil if it is missing. Templates are those of the class that were found.
	Class     *model.Object
	Templates []*model.Object

	topology *topology
}

// Topologies lists the Clusters of the input that have a topology, and those of the base whose class changes.
func (c *Change) Topologies() iter.Seq[Topology] {
	return func(yield func(Topology) bool) {
		for _, t := range c.assessment.topologies {
			view := Topology{Cluster: t.new, OnlyInBase: t.new == t.old, topology: t}
			if b := t.after.blueprint; b != nil {
				view.Class = b.class
				view.Templates = b.classAndTemplates[1:]
			}
			if !yield(view) {
				return
			}
		}
	}
}

// Pools lists the control plane, then the entries of the topology.
func (t Topology) Pools() iter.Seq[Pool] { return t.topology.assessment.poolViews(t.topology.pools) }

// Refusals lists why admission refuses objects of the input.
func (c *Change) Refusals() []Refusal { return c.assessment.refusals }

// PossibleRefusals lists the edits that a provider may refuse, depending on something that the input does not show.
func (c *Change) PossibleRefusals() []Refusal { return c.assessment.possibleRefusals }

// RefusalRisk says why the provider may refuse the edit of a template. It is empty if the provider accepts the edit.
func (c *Change) RefusalRisk(template *model.Object) string {
	return c.assessment.refusalRisk(template)
}

// RefusedDeletions lists why admission refuses to delete the classes that the input drops.
func (c *Change) RefusedDeletions() []Refusal { return c.assessment.refusedDeletions }

// Refuses reports whether admission refuses the change of an object.
func (c *Change) Refuses(o *model.Object) bool { return c.assessment.isObjectRefused(o) }

// ApplyOrders lists the pairs of objects that admission accepts in one order only.
func (c *Change) ApplyOrders() []ApplyOrder { return c.assessment.applyOrders }

// OtherDefinitions maps each object that is defined more than once to its other definitions in the input.
func (c *Change) OtherDefinitions() map[*model.Object][]*model.Object {
	return c.assessment.otherDefinitions
}

// ClusterOf names the Cluster that an object belongs to.
func (c *Change) ClusterOf(o *model.Object) string { return c.assessment.clusterIndex.Of(o) }

// IsControlPlane reports whether objects of a kind are control planes.
func (c *Change) IsControlPlane(gk model.GroupKind) bool { return c.assessment.isControlPlaneKind(gk) }

// IsGenerated reports whether a topology generates an object, so that an edit of it does not last.
func (c *Change) IsGenerated(o *model.Object) bool { return c.assessment.isGenerated(o) }

// GeneratedInInput lists the objects of the input that exist and that a topology generates.
func (c *Change) GeneratedInInput() []*model.Object { return c.assessment.generatedInInput }

// ChangesVersion reports whether the Kubernetes version of an object changes.
func (c *Change) ChangesVersion(o *model.Object) bool { return c.assessment.changesVersion(o) }

// AutoUpgradedVersion is the version to which an upgrade channel of AKS has taken a control plane,
// zero if the base shows none.
func (c *Change) AutoUpgradedVersion(controlPlane *model.Object) version.Version {
	return c.assessment.autoUpgradedVersion(controlPlane)
}

// ControllerRelease is the release of a provider's controller before and after the change, zero where nothing shows it.
func (c *Change) ControllerRelease(name string) (before, after install.ProviderRelease) {
	return c.assessment.controllerRelease(name)
}

// FollowsBootstrapConfig reports whether editing a pool's bootstrap configuration replaces its machines.
func (c *Change) FollowsBootstrapConfig(owner *model.Object) bool {
	return c.assessment.followsBootstrapConfig(owner)
}

// NewRemediationTriggers lists the values that the change adds to an object, and that mark healthy machines for remediation.
func (c *Change) NewRemediationTriggers(o *model.Object) []RemediationTrigger {
	return c.assessment.newTriggers(o)
}

// RefusedOrderRemedy returns advice if admission refuses a template only because its arguments are reordered.
func (c *Change) RefusedOrderRemedy(o *model.Object) OrderRemedy {
	return c.assessment.refusedOrderRemedy(o)
}

// Equal reports whether two values can be decoded and have the same content.
func Equal(old, changed model.Value) bool {
	list, err := findEdits(old, changed)
	return err == nil && len(list) == 0
}

// FirstEdit finds where two values first differ: the path of the field, and the value to point at.
func FirstEdit(old, changed model.Value) (path string, at model.Value, found bool) {
	list, err := findEdits(old, changed)
	if err != nil || len(list) == 0 {
		return "", model.Value{}, false
	}
	return list[0].value().Path(), list[0].at, true
}

// SpecEdits lists how the specs of two objects differ.
func SpecEdits(old, changed *model.Object) []Cause {
	list, _ := findEdits(old.Get("spec"), changed.Get("spec")) // admission reports what cannot be read
	return lists.Map(list, editedObject{old: old, new: changed}.cause)
}

// TopologyEntryName names the part of a Cluster's topology from which an object is generated.
func TopologyEntryName(generated *model.Object) string {
	entry := "spec.topology.controlPlane"
	for _, workerKind := range model.WorkerLists {
		if name, ok := generated.Label(workerKind.NameLabel); ok {
			entry = "entry " + name + " of spec.topology.workers." + workerKind.Field
		}
	}
	return entry
}

// VariableAt names the variable of a class or Cluster that a path is in, if any.
func VariableAt(o *model.Object, path string) string {
	return enclosingItem(o, "variables", path).Get("name").Text()
}
