package compare

import (
	"cmp"
	"iter"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// Pool is a control plane, MachineDeployment or MachinePool on both sides of a change.
// It is plain if it is written as an object, and in a topology if a Cluster asks for it.
type Pool struct {
	// Rollout is the verdict: whether machines are replaced, how, how many, and why.
	*Rollout
	// Object defines the pool after the change: the pool itself, or the Cluster of a topology.
	// Old is that object in the base, nil if the base lacks it.
	Object, Old *model.Object
	// Namespace and Cluster are the pool's own, also where it shares the verdict of another Cluster.
	Namespace, Cluster string

	m *assessment
	p *pool
}

func (m *assessment) view(p *pool) Pool {
	return Pool{Rollout: &p.Rollout, Object: p.new, Old: p.old, Namespace: p.Namespace, Cluster: p.Cluster, m: m, p: p}
}

func (m *assessment) views(pools []*pool) iter.Seq[Pool] {
	return func(yield func(Pool) bool) {
		for _, p := range pools {
			if !yield(m.view(p)) {
				return
			}
		}
	}
}

// Title names the pool in a message: "MachineDeployment web", "MachineDeployment/md-0" or "the control plane".
func (p Pool) Title() string { return p.p.title() }

// Finding makes a finding about the pool, at a value of Object.
func (p Pool) Finding(at model.Value, message string) model.Finding {
	f := model.Finding{Message: message, Object: p.Object.Ref(), Field: at.Path(), Position: p.Object.At(at), Order: p.p.order}
	if p.InTopology() {
		f.Subject = p.Subject()
	}
	return f
}

// Created reports whether the change is known to create the pool. Without a base nothing is.
func (p Pool) Created() bool { return p.m.creates(p.p) }

// Before is a new machine of the pool before the change. It is empty if the base lacks the pool.
func (p Pool) Before() *MachineSpec { return cmp.Or(p.p.machines.before, &noMachine) }

// After is a new machine at the version that the pool reaches. It is empty if Steps is.
func (p Pool) After() *MachineSpec {
	steps := p.Steps()
	if len(steps) == 0 {
		return &noMachine
	}
	return steps[len(steps)-1]
}

// Steps has a new machine for each version that the pool goes to, and ends with After. Only a
// chained upgrade has more than one. It is empty if the pool's change is refused or deferred,
// or if it cannot be read. For a hosted control plane it describes the pods.
func (p Pool) Steps() []*MachineSpec { return p.p.machines.after }

// OwnName turns a name from one of the pool's specs into the pool's own. A ClusterClass can put the
// name of a Cluster or pool into it, and a shared spec was generated for another one.
func (p Pool) OwnName(spec *MachineSpec, name string) string {
	theirs := spec.names
	if theirs == nil || *theirs == (poolNames{p.Cluster, p.Pool}) {
		return name
	}

	switch {
	case theirs.pool == "":
		return strings.ReplaceAll(name, theirs.cluster, p.Cluster)
	case len(theirs.pool) > len(theirs.cluster): // one may begin with the other
		return strings.NewReplacer(theirs.pool, p.Pool, theirs.cluster, p.Cluster).Replace(name)
	}
	return strings.NewReplacer(theirs.cluster, p.Cluster, theirs.pool, p.Pool).Replace(name)
}

// Observed is the pool's own object in the base, nil if the base lacks it.
func (p Pool) Observed() *model.Object {
	if p.InTopology() {
		return p.p.seen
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

// Annotation is one of the pool's own annotations, or of its entry or worker class.
func (p Pool) Annotation(key string) string { return p.p.annotation(key) }

// FixedImage is the field that names the image of a MachinePool although its version changes, if any.
func (p Pool) FixedImage() string { return p.p.image }

// OnlyRenamed reports whether each cause is a new name for a template with the same content.
func (p Pool) OnlyRenamed() bool { return p.p.renamed > 0 && p.p.renamed == len(p.Because) }

// OrderRemedy is set if only the order of kubeadm's arguments replaces the machines.
func (p Pool) OrderRemedy() OrderRemedy { return p.p.reordered }

// DroppedReplicas is the size of a pool whose replicas the change removes, and the value of Object
// that held them. That value is absent if the change removes nothing.
func (p Pool) DroppedReplicas() (had int, at model.Value) { return p.p.unsized() }

// DefaultReplicas is the size that admission gives to such a pool, and its origin in words.
func (p Pool) DefaultReplicas(had int) (size int, origin string) { return p.p.defaulted(had) }

// ControlPlane is that of a plain pool after the change, nil if it is not known. One whose change
// is refused is as the base has it.
func (p Pool) ControlPlane() *model.Object { return p.m.planeOf(p.p) }

// SkewVersions are the versions of a plain pool and of its control plane after the change, zero
// where they are not known.
func (p Pool) SkewVersions() (own, server version.Version) { return p.m.sides(p.p) }

// FailingPreflight names the preflight check that blocks every new Machine of a plain pool, if any.
func (p Pool) FailingPreflight() string { return p.m.failingPreflight(p.p) }

// InTopology reports whether the topology of a Cluster generates the pool.
func (p Pool) InTopology() bool { return p.p.topology != nil }

// Entry is the pool's part of spec.topology, absent for a plain pool.
func (p Pool) Entry() model.Value {
	if p.Object != p.p.new {
		return p.TopologyEntry(p.Object) // the verdict is that of another Cluster
	}
	return p.p.entry
}

// Class is the ClusterClass after the change. It is nil for a plain pool, and if neither side has it.
func (p Pool) Class() *model.Object {
	if !p.InTopology() || p.p.topology.after.blueprint == nil {
		return nil
	}
	return p.p.topology.after.blueprint.class
}

// HasExternalPatches reports whether a runtime extension may change what the class generates.
func (p Pool) HasExternalPatches() bool {
	if p.Class() == nil {
		return false
	}
	b := p.p.topology.after.blueprint
	return b.Blueprint != nil && b.External
}

// BootstrapTemplate is the template of Class with the pool's bootstrap configuration, nil if it is missing.
func (p Pool) BootstrapTemplate() *model.Object {
	if p.Class() == nil {
		return nil
	}
	return p.p.configTemplate()
}

// NewVersion reports whether the change gives an existing pool another Kubernetes version.
func (p Pool) NewVersion() bool {
	t := p.p.topology
	if t == nil {
		return p.m.moved(p.Object)
	}
	if t.old == nil {
		return false
	}
	return t.before.version(p.p.key) != t.after.version(p.p.key)
}

// Released reports whether the change ends the deferral of a pool whose version the base does not show.
func (p Pool) Released() bool { return p.InTopology() && p.p.topology.released[p.p.key] }

// Refusals are what admission says against the pool's object, be it written or generated.
func (p Pool) Refusals() []engine.Refusal { return p.p.refused }
