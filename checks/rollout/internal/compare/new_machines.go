package compare

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// This file finds the objects that a pool's new machines would be created from, for the rules that check
// whether they start. A standalone pool refers to those objects, and a topology generates them.

// newMachines describes the machines that a pool would create before the change, and at each version of
// its upgrade.
type newMachines struct {
	// before is nil or empty if the pool is new.
	before *MachineSpec
	// after ends with the version that the pool reaches. It is empty if nothing is known.
	after []*MachineSpec
}

// bootstrapConfigOf returns the object with a standalone pool's bootstrap configuration, or nil. For a
// control plane, that is the object itself.
func (store *objectStore) bootstrapConfigOf(o *model.Object) *model.Object {
	if o.Group() != wellknown.ClusterAPIGroup {
		return o
	}
	return store.resolve(o, bootstrapPath...)
}

// infrastructureRef returns a standalone pool's reference to its machine template or infrastructure.
func infrastructureRef(o *model.Object) model.Value {
	if ref := o.Find(InfrastructurePath...); ref.Exists() {
		return ref
	}
	for _, path := range provider.TemplateRefs() {
		if ref := o.Find(path...); ref.Exists() {
			return ref
		}
	}
	return model.Value{}
}

func (store *objectStore) infrastructureOf(o *model.Object) *model.Object {
	ref := infrastructureRef(o)
	return store.find(model.RefKind(ref), o.Namespace, ref.Find("name").Text())
}

// machineSpec describes a new machine of a standalone pool, with the objects of the old or the new store.
func (m *assessment) machineSpec(store *objectStore, o *model.Object) *MachineSpec {
	s := &MachineSpec{
		Version:        ParseVersion(VersionOf(o)),
		Owner:          PartOf(o),
		Bootstrap:      PartOf(store.bootstrapConfigOf(o)),
		Infrastructure: PartOf(store.infrastructureOf(o)),
	}
	// The references give the kinds, even if their targets are missing.
	if o.Group() == wellknown.ClusterAPIGroup {
		s.Bootstrap.GroupKind = model.RefKind(o.Find(bootstrapPath...))
	}
	s.Infrastructure.GroupKind = model.RefKind(infrastructureRef(o))
	s.Cluster = PartOf(m.clusterSettings(store, o))
	return s
}

// readNewMachines fills in p.newMachines for a standalone pool.
func (m *assessment) readNewMachines(p *pool) {
	if _, ambiguous := m.ambiguityNote(p.new, m.newStore.bootstrapConfigOf(p.new)); ambiguous || p.Rolls == Refused {
		return
	}
	p.newMachines.after = []*MachineSpec{m.machineSpec(m.newStore, p.new)}
	if p.old != nil {
		p.newMachines.before = m.machineSpec(m.oldStore, p.old)
	}
}
