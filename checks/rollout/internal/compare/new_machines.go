package compare

import (
	"maps"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology/plan"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// This file finds what the new machines of a pool are made from, for the rules that ask
// whether they start.

// newMachines are those of a pool before the change, and at each version that it then goes to.
type newMachines struct {
	// before is nil or empty if the pool is new.
	before *MachineSpec
	// after ends with the version that the pool reaches. It is empty if nothing is known.
	after []*MachineSpec
}

// configOf is the object with the bootstrap configuration of a plain pool; nil if it is missing.
func (w *world) configOf(o *model.Object) *model.Object {
	if o.Group() != ClusterGroup {
		return o
	}
	return w.resolve(o, bootstrapPath...)
}

// infrastructureRef is where a plain pool names its machine template, or a MachinePool its infrastructure.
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

// infrastructureOf is nil if it is missing.
func (w *world) infrastructureOf(o *model.Object) *model.Object {
	ref := infrastructureRef(o)
	return w.find(model.RefKind(ref), o.Namespace, ref.Find("name").Text())
}

func (m *assessment) machineSpec(w *world, o *model.Object) *MachineSpec {
	s := &MachineSpec{
		Version:        ParseVersion(VersionOf(o)),
		Owner:          PartOf(o),
		Bootstrap:      PartOf(w.configOf(o)),
		Infrastructure: PartOf(w.infrastructureOf(o)),
	}
	if o.Group() == ClusterGroup {
		s.Bootstrap.GroupKind = model.RefKind(o.Find(bootstrapPath...))
	}
	s.Infrastructure.GroupKind = model.RefKind(infrastructureRef(o))
	s.Cluster = PartOf(m.clusterSettings(w, o))
	return s
}

// readNewMachines is for a plain pool.
func (m *assessment) readNewMachines(p *pool) {
	if _, split := m.ambiguous(p.new, m.after.configOf(p.new)); split || p.Rolls == Refused {
		return
	}
	p.machines.after = []*MachineSpec{m.machineSpec(m.after, p.new)}
	if p.old != nil {
		p.machines.before = m.machineSpec(m.before, p.old)
	}
}

// specReader makes the machine specs of one side of a topology.
type specReader struct {
	*view
	store *settingsStore
	// copiesNames is true if patches write the name of the Cluster or of a pool.
	copiesNames bool
	// specs are shared by twins.
	specs map[madeKey]*MachineSpec
}

func (t *topology) specReader(v *view) *specReader {
	copiesNames := v.blueprint != nil && v.blueprint.depends.written
	return &specReader{view: v, store: &t.settings, copiesNames: copiesNames, specs: map[madeKey]*MachineSpec{}}
}

// machineSpec is empty if this side does not generate the pool.
func (r *specReader) machineSpec(key madeKey) *MachineSpec {
	if twin, ok := r.twins[key]; ok {
		key = twin
	}
	if r.specs[key] == nil {
		r.specs[key] = r.read(key)
	}
	return r.specs[key]
}

func (r *specReader) read(key madeKey) *MachineSpec {
	made, ok := r.made(key)
	if !ok {
		return &noMachine
	}

	s := &MachineSpec{Version: version.Read(r.version(key)), Partial: !r.complete()}
	if r.blueprint == nil { // the kinds are placeholders
		return s
	}
	if r.copiesNames {
		s.names = &poolNames{cluster: r.cluster.Name, pool: key.pool}
	}

	s.Owner = r.part(made.Object, ownFields...)
	s.Cluster = r.clusterSettings()
	s.Bootstrap = s.Owner
	for path, template := range made.Templates {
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
	plane := r.desired.ControlPlane
	if _, kind := provider.GroupKind(plane.Object); provider.IsManaged(kind) {
		return r.part(plane.Object)
	}
	return r.part(plane.Cluster)
}

func (r *specReader) part(o engine.Object, without ...string) Part {
	p := r.store.part(o, without...)
	if r.unpatched { // without its patches, the content says nothing
		p.settings = nil
	}
	return p
}

// bootstrapRef is the key of the bootstrap configuration among the templates of a generated pool.
var bootstrapRef = strings.Join(bootstrapPath, ".")

// readNewMachines needs the generated objects of both sides.
func (t *topology) readNewMachines() {
	if t.stopped() {
		return
	}

	way := t.stopovers()
	before := t.specReader(&t.before)
	after := t.specReader(&t.after)
	for _, p := range t.pools {
		if p.Rolls == Refused || t.waits[p.key] == Yes {
			continue
		}
		p.machines = newMachines{before: before.machineSpec(p.key), after: append(way[p.key], after.machineSpec(p.key))}
	}
}

// stopovers are the machines that a chained upgrade makes on its way. Patches then see the
// final version in the Cluster, and that of the step in the control plane or pool.
func (t *topology) stopovers() map[madeKey][]*MachineSpec {
	if t.Steps == nil || !t.updates() {
		return nil
	}

	out := map[madeKey][]*MachineSpec{}
	for _, step := range t.Steps(t.new) {
		keys := slices.DeleteFunc(keysOf(step), func(key madeKey) bool { return t.after.version(key) == engine.WithV(step.To) })
		if len(keys) == 0 {
			continue
		}

		at := t.after
		at.versions = maps.Clone(at.versions)
		for _, key := range keys {
			at.versions[key.String()] = engine.WithV(step.To)
		}

		at.generate()
		reader := t.specReader(&at)
		for _, key := range keys {
			out[key] = append(out[key], reader.machineSpec(key))
		}
	}
	return out
}

// keysOf lists what a step upgrades.
func keysOf(step plan.Step) []madeKey {
	switch {
	case step.Create, step.Target == plan.Delete:
		return nil
	case step.Target == plan.ControlPlane:
		return []madeKey{{}}
	}

	var out []madeKey
	for _, name := range slices.Concat(step.MachineDeployments...) {
		out = append(out, madeKey{DeploymentKind.Kind, name})
	}

	for _, name := range slices.Concat(step.MachinePools...) {
		out = append(out, madeKey{MachinePoolKind.Kind, name})
	}
	return out
}

// addUnjudged finds the pools of the base whose new machines the input changes, although it
// does not have the pools.
func (m *assessment) addUnjudged() {
	all := m.dropsKubernetesVersions()
	judged := map[*model.Object]bool{}
	for _, p := range m.pools {
		judged[p.new] = true
	}

	inInput := func(o *model.Object) bool {
		if o == nil {
			return false
		}
		_, given := m.New.Get(o.GroupKind(), o.Namespace, o.Name)
		return given
	}
	for _, gk := range []model.GroupKind{KubeadmPlaneKind, DeploymentKind, MachinePoolKind} {
		for _, o := range m.Base.List(gk, "") {
			if judged[o] || inInput(o) {
				continue
			}
			if m.generated(o) || !m.Selects(o) {
				continue
			}

			partInInput := inInput(m.after.configOf(o)) || inInput(m.after.infrastructureOf(o))
			if all || partInInput {
				p := m.poolOf(o)
				m.readNewMachines(p)
				m.unjudged = append(m.unjudged, p)
			}
		}
	}

	if !all {
		return
	}

	for _, c := range m.Base.List(ClusterKind, "") {
		if judged[c] || inInput(c) {
			continue
		}
		if managed(c) && m.Selects(c) {
			t := m.newTopology(c, c)
			t.hold()
			t.judge()
			m.unjudged = append(m.unjudged, t.pools...)
		}
	}
}

// creates reports whether the change is known to create the pool. Without a base nothing is.
func (m *assessment) creates(p *pool) bool {
	switch {
	case m.noBase:
		return false
	case p.topology == nil && p.old != nil:
		return false
	case p.topology == nil:
		return m.Whole || m.holdsKind(p.new, p.Cluster)
	case p.topology.old == nil:
		return p.topology.base == nil
	}

	_, existed := entries(p.topology.old)[p.key]
	return p.Pool != "" && !existed
}

// configTemplate is the template of its class from which a pool gets its kubeadm configuration.
func (p *pool) configTemplate() *model.Object {
	class := p.topology.after.blueprint.class
	refs := []model.Value{class.Find("spec", "controlPlane", "templateRef"), class.Find("spec", "controlPlane", "ref")}
	for _, lane := range lanes {
		for _, worker := range class.Find("spec", "workers", lane.list).Items() {
			if lane.kind.Kind == p.key.kind && worker.Find("class").Text() == p.entry.Find("class").Text() {
				refs = []model.Value{worker.Find("bootstrap", "templateRef"), worker.Find("template", "bootstrap", "ref")}
			}
		}
	}

	for _, ref := range refs {
		if ref.Exists() {
			return p.topology.after.find(model.RefKind(ref), class.Namespace, ref.Get("name").Text())
		}
	}
	return nil
}

func (m *assessment) controllerRelease(name string) (before, after install.ProviderRelease) {
	return install.ReleaseOf(name, m.Base), install.ReleaseOf(name, m.New, m.Base)
}

// dropsKubernetesVersions reports whether the change installs a controller that creates
// machines of fewer versions. That concerns every pool.
func (m *assessment) dropsKubernetesVersions() bool {
	for _, row := range provider.Incompatibilities() {
		if row.Controller == "" || row.Stops != provider.EveryMachine {
			continue
		}
		before, after := m.controllerRelease(row.Controller)
		if row.CoversRelease(after.Version) && !row.CoversRelease(before.Version) {
			return true
		}
	}
	return false
}
