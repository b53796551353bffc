package compare

import (
	"maps"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology/plan"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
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

// machineSpec describes a new machine of a standalone pool, with the objects of one side.
func (m *assessment) machineSpec(side *objectStore, o *model.Object) *MachineSpec {
	s := &MachineSpec{
		Version:        ParseVersion(VersionOf(o)),
		Owner:          PartOf(o),
		Bootstrap:      PartOf(side.bootstrapConfigOf(o)),
		Infrastructure: PartOf(side.infrastructureOf(o)),
	}
	if o.Group() == wellknown.ClusterAPIGroup {
		s.Bootstrap.GroupKind = model.RefKind(o.Find(bootstrapPath...))
	}
	s.Infrastructure.GroupKind = model.RefKind(infrastructureRef(o))
	s.Cluster = PartOf(m.clusterSettings(side, o))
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

// specReader builds the machine specs of the pools that one side of a topology generates. Pools that
// differ only in their names (duplicates) share the spec of one of them, their representative.
type specReader struct {
	side           *topologySide
	sharedSettings *settingsStore
	// copiesNames is true if patches write the name of the Cluster or of a pool.
	copiesNames bool
	// specs caches the results.
	specs map[poolKey]*MachineSpec
}

func (t *topology) specReader(side *topologySide) *specReader {
	copiesNames := side.blueprint != nil && side.blueprint.builtinUsage.writesName
	return &specReader{side: side, sharedSettings: &t.assessment.sharedSettings, copiesNames: copiesNames, specs: map[poolKey]*MachineSpec{}}
}

// machineSpec returns an empty spec if this side does not generate the pool.
func (r *specReader) machineSpec(key poolKey) *MachineSpec {
	if representative, ok := r.side.representatives[key]; ok {
		key = representative
	}
	if r.specs[key] == nil {
		r.specs[key] = r.read(key)
	}
	return r.specs[key]
}

func (r *specReader) read(key poolKey) *MachineSpec {
	generated, ok := r.side.generatedPool(key)
	if !ok {
		return &noMachine
	}

	s := &MachineSpec{Version: version.ParseOrZero(r.side.version(key)), IncompleteClass: !r.side.isFullyGenerated()}
	if r.side.blueprint == nil { // the class is unknown, so the generated objects are placeholders
		return s
	}
	if r.copiesNames {
		s.names = &poolNames{cluster: r.side.cluster.Name, pool: key.pool}
	}

	s.Owner = r.part(generated.Object, perPoolFields...)
	s.Cluster = r.clusterSettings()
	s.Bootstrap = s.Owner
	for path, template := range generated.Templates {
		if path == bootstrapRef {
			s.Bootstrap = r.part(template)
		} else {
			s.Infrastructure = r.part(template)
		}
	}
	return s
}

// clusterSettings is the managed control plane, or else the infrastructure of the Cluster.
func (r *specReader) clusterSettings() Part {
	controlPlane := r.side.generated.ControlPlane
	if _, kind := provider.GroupKind(controlPlane.Object); provider.IsManaged(kind) {
		return r.part(controlPlane.Object)
	}
	return r.part(controlPlane.Cluster)
}

// part wraps a generated object for a MachineSpec, without some fields. Equal settings are stored once.
func (r *specReader) part(o engine.Object, without ...string) Part {
	p := r.sharedSettings.part(o, without...)
	if r.side.unpatched { // without the patches, the settings would be wrong
		p.settings = nil
	}
	return p
}

// bootstrapRef is the key of the bootstrap configuration among the templates of a generated pool.
var bootstrapRef = strings.Join(bootstrapPath, ".")

// readNewMachines fills in the machines of each pool. Both sides must have been generated.
func (t *topology) readNewMachines() {
	if t.isRefused() {
		return
	}

	intermediate := t.intermediateMachines()
	before := t.specReader(&t.before)
	after := t.specReader(&t.after)
	for _, p := range t.pools {
		if p.Rolls == Refused || t.deferrals[p.key] == deferredAndBehind { // the change does not reach the pool
			continue
		}
		p.newMachines = newMachines{before: before.machineSpec(p.key), after: append(intermediate[p.key], after.machineSpec(p.key))}
	}
}

// intermediateMachines returns the machines that exist only during a chained upgrade. On its way from
// v1.31 to v1.33, a control plane creates machines at v1.32, which must start too. Patches then see the
// final version in the Cluster, and the step's version in the control plane or pool.
func (t *topology) intermediateMachines() map[poolKey][]*MachineSpec {
	if t.assessment.Steps == nil || !t.isUpdate() {
		return nil
	}

	out := map[poolKey][]*MachineSpec{}
	for _, step := range t.assessment.Steps(t.new) {
		// Skip the pools that reach their final version in this step: the caller adds that version.
		keys := slices.DeleteFunc(upgradedPools(step), func(key poolKey) bool { return t.after.version(key) == engine.WithV(step.To) })
		if len(keys) == 0 {
			continue
		}

		atStep := t.after
		atStep.versionOverrides = maps.Clone(atStep.versionOverrides)
		for _, key := range keys {
			atStep.versionOverrides[key.String()] = engine.WithV(step.To)
		}

		atStep.generate()
		reader := t.specReader(&atStep)
		for _, key := range keys {
			out[key] = append(out[key], reader.machineSpec(key))
		}
	}
	return out
}

// upgradedPools returns the pools that a step of the upgrade plan upgrades.
func upgradedPools(step plan.Step) []poolKey {
	switch {
	case step.Create, step.Target == plan.Delete:
		return nil
	case step.Target == plan.ControlPlane:
		return []poolKey{controlPlaneKey}
	}

	var out []poolKey
	for _, name := range slices.Concat(step.MachineDeployments...) {
		out = append(out, poolKey{MachineDeploymentKind.Kind, name})
	}

	for _, name := range slices.Concat(step.MachinePools...) {
		out = append(out, poolKey{MachinePoolKind.Kind, name})
	}
	return out
}
