package compare

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// poolKey identifies an entry of a topology. The zero value is the control plane.
type poolKey struct{ kind, pool string }

var controlPlaneKey poolKey

func (k poolKey) isControlPlane() bool { return k.pool == "" }

// String returns the pool's key in the versions map of package engine.
func (k poolKey) String() string {
	if k.isControlPlane() {
		return "ControlPlane"
	}
	return k.kind + "/" + k.pool
}

func controlPlaneEntry(c *model.Object) model.Value { return c.Get("spec", "topology", "controlPlane") }

func workerEntries(c *model.Object) map[poolKey]model.Value {
	out := map[poolKey]model.Value{}
	for _, workerKind := range model.WorkerLists {
		for _, e := range c.Get("spec", "topology", "workers", workerKind.Field).Items() {
			out[poolKey{workerKind.Kind.Kind, e.Get("name").Text()}] = e
		}
	}
	return out
}

// addPools adds the pools of the new Cluster without verdicts, the control plane first.
func (t *topology) addPools() {
	spec := t.new.Get("spec", "topology")
	controlPlane := t.addEntryPool(controlPlaneKey, controlPlaneEntry(t.new), t.observedControlPlane())
	t.identifyControlPlane(controlPlane)

	for _, workerKind := range model.WorkerLists {
		for _, e := range spec.Get("workers", workerKind.Field).Items() {
			key := poolKey{workerKind.Kind.Kind, e.Get("name").Text()}
			t.addEntryPool(key, e, t.observedPool(key))
		}
	}
}

// identifyControlPlane sets the control plane's kind, and whether it is hosted: without machines, like that of
// EKS. The object that the ClusterClass generates decides, or else the existing one. Without either, kubeadm
// is assumed.
func (t *topology) identifyControlPlane(controlPlane *pool) {
	generated, isGenerated := t.after.generatedPool(controlPlaneKey)
	switch {
	case isGenerated && t.after.hasClass():
		controlPlane.Kind, _ = generated.Object["kind"].(string)
		if !controlPlane.providerDescription(generated).HasMachines() {
			controlPlane.Machines = new(0)
			controlPlane.Hosted = true
		}
	case controlPlane.observed != nil:
		controlPlane.Kind = controlPlane.observed.Kind
		controlPlane.Hosted = !hasMachines(controlPlane.observed)
	default:
		controlPlane.Kind = model.KubeadmControlPlaneKind.Kind
	}
}

// addEntryPool adds the pool for an entry of spec.topology. observed is its existing object, or nil.
func (t *topology) addEntryPool(key poolKey, entry model.Value, observed *model.Object) *pool {
	p := &pool{new: t.new, old: t.old, topology: t, key: key, entry: entry, observed: observed, Rollout: Rollout{
		Kind: key.kind, Namespace: t.new.Namespace, Cluster: t.new.Name, Pool: key.pool, Because: []Cause{},
	}}
	if observed != nil {
		p.Name = observed.Name
	}
	p.Machines = entryReplicas(entry, observed)
	p.Most = poolspec.SizeIn(entry).AutoscalerMaximum()
	p.keepsRequestedVersion = t.keepsRequestedVersion[key]
	p.index = len(t.pools)
	t.pools = append(t.pools, p)
	return p
}

// entryReplicas returns the replicas of an entry, or else those of the observed pool, which an
// autoscaler manages.
func entryReplicas(entry model.Value, observed *model.Object) *int {
	if replicas := poolspec.SizeIn(entry).Replicas.Count(); replicas != nil || observed == nil {
		return replicas
	}
	return poolspec.SizeOf(observed).Replicas.Count()
}

// observedControlPlane returns the Cluster's control plane object in the base, or nil.
func (t *topology) observedControlPlane() *model.Object {
	for _, c := range []*model.Object{t.old, t.new} {
		if c == nil {
			continue
		}
		ref := c.Get("spec", "controlPlaneRef")
		if o, ok := t.assessment.Base.Get(model.RefKind(ref), c.Namespace, ref.Get("name").Text()); ok {
			return o
		}
	}
	return nil
}

// observedPool returns the object in the base that was generated for a worker entry, or nil.
func (t *topology) observedPool(key poolKey) *model.Object {
	return t.assessment.observedPools[clusterPoolKey{t.new.Namespace, t.new.Name, key}]
}

// bootstrapTemplate returns the ClusterClass's template with the pool's bootstrap configuration, or nil.
func (p *pool) bootstrapTemplate() *model.Object {
	class := p.topology.after.blueprint.class
	// Take the control plane's template, unless the pool has a worker class. Each pair of references is the
	// field of v1beta2 and that of v1beta1.
	refs := []model.Value{class.Find("spec", "controlPlane", "templateRef"), class.Find("spec", "controlPlane", "ref")}
	for _, workerKind := range model.WorkerLists {
		for _, worker := range class.Find("spec", "workers", workerKind.Field).Items() {
			if workerKind.Kind.Kind == p.key.kind && worker.Find("class").Text() == p.entry.Find("class").Text() {
				refs = []model.Value{worker.Find("bootstrap", "templateRef"), worker.Find("template", "bootstrap", "ref")}
			}
		}
	}

	for _, ref := range refs {
		if ref.Exists() {
			return p.topology.after.store.find(model.RefKind(ref), class.Namespace, ref.Get("name").Text())
		}
	}
	return nil
}
