package compare

import (
	"cmp"
	"iter"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// Pool is a control plane, MachineDeployment or MachinePool before and after a change. A standalone
// pool is written as an object; any other is generated from a Cluster's topology.
//
// It is the read-only view that rules get of the internal pool. Of Clusters that differ only in their names, just
// one is evaluated, and the others share its results. So Rollout and pool may belong to that other Cluster, while
// Object, Namespace and Cluster are always this pool's own.
type Pool struct {
	// Rollout is the verdict: whether machines are replaced, how, how many, and why.
	*Rollout
	// Object defines the pool after the change: the pool itself, or the Cluster of a topology.
	// Old is that object in the base, nil if the base lacks it.
	Object, Old *model.Object

	Namespace, Cluster string

	assessment *assessment
	pool       *pool
}

func (m *assessment) poolView(p *pool) Pool {
	return Pool{Rollout: &p.Rollout, Object: p.new, Old: p.old, Namespace: p.Namespace, Cluster: p.Cluster, assessment: m, pool: p}
}

func (m *assessment) poolViews(pools []*pool) iter.Seq[Pool] {
	return func(yield func(Pool) bool) {
		for _, p := range pools {
			if !yield(m.poolView(p)) {
				return
			}
		}
	}
}

// Title names the pool in a message: "MachineDeployment web", "MachineDeployment/md-0" or "the control plane".
func (p Pool) Title() string { return p.pool.title() }

// Finding makes a finding about the pool, at a value of Object.
func (p Pool) Finding(at model.Value, message string) model.Finding {
	f := model.Finding{Message: message, Object: p.Object.Ref(), Field: at.Path(), Position: p.Object.At(at), Order: p.pool.index}
	if p.InTopology() {
		f.Subject = p.Subject()
	}
	return f
}

// IsCreated reports whether the change is known to create the pool. It is false if there is no base
// (old state).
func (p Pool) IsCreated() bool { return p.assessment.isCreated(p.pool) }

// Before describes a machine that the pool would create before the change. It is empty if the base
// lacks the pool.
func (p Pool) Before() *MachineSpec { return cmp.Or(p.pool.newMachines.before, &noMachine) }

// After describes a machine at the pool's final version. It is empty if Steps is empty.
func (p Pool) After() *MachineSpec {
	steps := p.Steps()
	if len(steps) == 0 {
		return &noMachine
	}
	return steps[len(steps)-1]
}

// Steps returns a machine spec for each version that the pool goes to, ending with After. Only a
// chained upgrade has more than one. It is empty if the pool's change is refused, deferred or
// unreadable. For a hosted control plane it describes the pods.
func (p Pool) Steps() []*MachineSpec { return p.pool.newMachines.after }

// WithOwnNames returns a name from spec as this pool would have it. Equal pools share one spec, into
// which a patch may have copied the name of another Cluster or pool, as in {{ .builtin.cluster.name }}-nodes.
func (p Pool) WithOwnNames(spec *MachineSpec, name string) string {
	generatedFor := spec.names
	own := poolNames{cluster: p.Cluster, pool: p.Pool} // p.Pool is the name of the topology entry, such as md-0.
	if generatedFor == nil || *generatedFor == own {
		return name
	}
	if generatedFor.pool == "" {
		return strings.ReplaceAll(name, generatedFor.cluster, own.cluster)
	}

	// One name may begin with the other, so the longer one must be tried first.
	if len(generatedFor.pool) > len(generatedFor.cluster) {
		return strings.NewReplacer(generatedFor.pool, own.pool, generatedFor.cluster, own.cluster).Replace(name)
	}
	return strings.NewReplacer(generatedFor.cluster, own.cluster, generatedFor.pool, own.pool).Replace(name)
}

// Observed is the pool's own object in the base, nil if the base lacks it.
func (p Pool) Observed() *model.Object {
	if p.InTopology() {
		return p.pool.observed
	}
	return p.Old
}

// VersionField is where Object has the Kubernetes version of the pool.
func (p Pool) VersionField() model.Value {
	if p.InTopology() {
		return p.Object.Get("spec", "topology", "version")
	}
	return VersionOf(p.Object)
}

// Size has the pool's replicas and the limits of the cluster autoscaler, after the change.
func (p Pool) Size() poolspec.Size { return p.assessment.scalingAfter(p.pool).Declared }

// FixedImageField returns the field that keeps a MachinePool on one image although its version changes, or "".
func (p Pool) FixedImageField() string { return p.pool.fixedImageField }

// IgnoredEdits returns the edits of a MachinePool's infrastructure that no machine gets, and that
// object. The object is nil if a topology generates it.
func (p Pool) IgnoredEdits() ([]provider.IgnoredEdit, *model.Object) {
	return p.pool.IgnoredEdits, p.pool.infrastructure
}

// OnlyRenamesTemplates reports whether each cause is a new name for a template with the same content.
func (p Pool) OnlyRenamesTemplates() bool {
	return p.pool.renamedTemplates > 0 && p.pool.renamedTemplates == len(p.Because)
}

// OrderRemedy says how to avoid a rollout that only the order of kubeadm's arguments causes, if any.
func (p Pool) OrderRemedy() OrderRemedy { return p.pool.orderRemedy }

// DroppedReplicas finds the replicas field that the change removes from the pool.
func (p Pool) DroppedReplicas() (_ DroppedReplicas, found bool) { return p.pool.droppedReplicas() }

// DefaultReplicas returns the size that admission gives to a pool without replicas, and a text that
// names this default in a message.
func (p Pool) DefaultReplicas(oldSize int) (size int, origin string) {
	return p.assessment.defaultReplicas(p.pool, oldSize)
}

// ControlPlane returns a standalone pool's control plane after the change, or nil. If its change is
// refused, that is the old object.
func (p Pool) ControlPlane() *model.Object { return p.assessment.effectiveControlPlane(p.pool) }

// SkewVersions returns the versions of a standalone pool and of its control plane after the change.
// Unknown versions are zero.
func (p Pool) SkewVersions() (pool, controlPlane version.Version) {
	return p.assessment.skewVersions(p.pool)
}

// FailingPreflight names the preflight check that blocks every new Machine of a standalone pool, if any.
func (p Pool) FailingPreflight() string { return p.assessment.failingPreflight(p.pool) }

// InTopology reports whether the topology of a Cluster generates the pool.
func (p Pool) InTopology() bool { return p.pool.topology != nil }

// HasMembers reports whether the pool's Machines are members of a control plane, which etcd may need.
func (p Pool) HasMembers() bool {
	if !p.InTopology() {
		return poolspec.HasMembers(p.Object)
	}
	return p.pool.isControlPlaneEntry() || poolspec.EntryHasMembers(p.Entry(), p.Class(), p.Observed())
}

// Entry is the pool's part of spec.topology. It is absent for a standalone pool.
func (p Pool) Entry() model.Value {
	if p.Object != p.pool.new { // It shares the result of another Cluster.
		return p.TopologyEntry(p.Object)
	}
	return p.pool.entry
}

// DefinitionIn returns the part of Object or Old that defines the pool: its entry in a Cluster, or else the whole
// object. It is absent if the object is nil.
func (p Pool) DefinitionIn(o *model.Object) model.Value {
	switch {
	case o == nil:
		return model.Value{}
	case p.InTopology():
		return p.TopologyEntry(o)
	}
	return o.Value
}

// Class is the ClusterClass after the change. It is nil for a standalone pool, and if the class is missing.
func (p Pool) Class() *model.Object {
	if !p.InTopology() || p.pool.topology.after.blueprint == nil {
		return nil
	}
	return p.pool.topology.after.blueprint.class
}

// HasExternalPatches reports whether a runtime extension may change what the class generates.
func (p Pool) HasExternalPatches() bool {
	if p.Class() == nil {
		return false
	}
	b := p.pool.topology.after.blueprint
	return b.Blueprint != nil && b.External
}

// BootstrapTemplate is the template of Class with the pool's bootstrap configuration, nil if it is missing.
func (p Pool) BootstrapTemplate() *model.Object {
	if p.Class() == nil {
		return nil
	}
	return p.pool.bootstrapTemplate()
}

// ChangesVersion reports whether the change gives an existing pool another Kubernetes version.
func (p Pool) ChangesVersion() bool {
	t := p.pool.topology
	if t == nil {
		return p.assessment.changesVersion(p.Object)
	}
	if !t.hadTopology() {
		return false
	}
	return t.before.version(p.pool.key) != t.after.version(p.pool.key)
}

// EndsUpgradeDeferral reports whether the change lifts a deferral, such as the annotation defer-upgrade, from a
// pool whose running version is unknown. That pool may be behind its Cluster, and would then be upgraded.
func (p Pool) EndsUpgradeDeferral() bool {
	return p.InTopology() && p.pool.topology.deferrals[p.pool.key] == resumedMaybeBehind
}

// Refusals lists why admission refuses the pool's written or generated object.
func (p Pool) Refusals() []engine.Refusal { return p.pool.refusals }

// PossibleRefusals lists the edits of the pool's generated objects that their provider may refuse.
func (p Pool) PossibleRefusals() []engine.Refusal { return p.pool.possibleRefusals }
