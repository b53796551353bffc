package rollout

import (
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology/plan"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

// This file finds what the new machines of a pool are made from, for the rules that ask
// whether they start. It keeps only what those need, since generated objects are large.

// machineSpec is a new machine of a pool at one version.
type machineSpec struct {
	version version.Version
	// bootstrap is the kind that configures the machine, empty if there is none.
	bootstrap string
	// configured is true if a kubeadm configuration was read, and hasArguments if it has any.
	configured, hasArguments bool
	conflicts                []conflict
	// image is set if the image's name gives another version.
	image imageMismatch
}

func (s machineSpec) byKubeadm() bool { return strings.HasPrefix(s.bootstrap, "Kubeadm") }

// newMachines are those of a pool before the change, and at each version that it then goes to.
type newMachines struct {
	// before has no version if the pool is new.
	before machineSpec
	// after ends with the version that the pool reaches. It is empty if nothing is known.
	after []machineSpec
}

// fieldReader reads a part of an object by its path; nil if it is absent.
type fieldReader func(path ...string) any

func writtenFields(o *checks.Object) fieldReader {
	return func(path ...string) any {
		v := o.Find(path...)
		if !v.Exists() {
			return nil
		}
		data, _ := v.Plain() // admission reports what cannot be read
		return data
	}
}

func generatedFields(o engine.Object) fieldReader {
	return func(path ...string) any {
		data, _, _ := unstructured.NestedFieldNoCopy(o, path...)
		return data
	}
}

// kubeadmSpecs say where the kinds of the kubeadm providers have their configuration.
var kubeadmSpecs = map[string][]string{
	kubeadmPlaneKind.Kind:   {"spec", "kubeadmConfigSpec"},
	"KubeadmConfigTemplate": {"spec", "template", "spec"},
	"KubeadmConfig":         {"spec"},
}

// configOf is the object with the bootstrap configuration of a plain pool; nil if it is missing.
func (w *world) configOf(o *checks.Object) *checks.Object {
	if o.Group() != clusterGroup {
		return o
	}
	return w.resolve(o, bootstrapPath...)
}

// infrastructureOf is the machine template of a plain pool, or the infrastructure of a MachinePool.
func (w *world) infrastructureOf(o *checks.Object) *checks.Object {
	for _, path := range append([][]string{infrastructurePath}, provider.TemplateRefs()...) {
		if o.Find(path...).Exists() {
			return w.resolve(o, path...)
		}
	}
	return nil
}

func (w *world) machineSpec(o *checks.Object) machineSpec {
	s := machineSpec{version: parse(versionOf(o)), bootstrap: o.Kind}
	if o.Group() == clusterGroup {
		s.bootstrap = o.Find(bootstrapPath...).Find("kind").Text()
	}
	if config := w.configOf(o); config != nil {
		s.readArguments(writtenFields(config))
	}
	if infra := w.infrastructureOf(o); infra != nil {
		s.readImage(infra.Kind, writtenFields(infra))
	}
	return s
}

// readNewMachines is for a plain pool.
func (m *model) readNewMachines(p *pool) {
	if _, split := m.ambiguous(p.new, m.after.configOf(p.new)); split || p.Rolls == Refused || !hasMachines(p.new) {
		return
	}
	p.machines.after = []machineSpec{m.after.machineSpec(p.new)}
	if p.old != nil {
		p.machines.before = m.before.machineSpec(p.old)
	}
}

func (v *view) machineSpec(key madeKey) machineSpec {
	made, ok := v.made(key)
	if !ok {
		return machineSpec{}
	}
	s := machineSpec{version: version.Read(v.version(key))}
	config := made.Object
	if key.pool != "" {
		config = made.Templates[strings.Join(bootstrapPath, ".")]
	}
	if v.blueprint == nil { // the kinds are placeholders
		return s
	}
	_, s.bootstrap = provider.GroupKind(config)
	if v.unpatched {
		return s
	}
	s.readArguments(generatedFields(config))
	for _, template := range made.Templates {
		_, kind := provider.GroupKind(template)
		s.readImage(kind, generatedFields(template))
	}
	return s
}

// readNewMachines needs the generated objects of both sides.
func (t *topology) readNewMachines() {
	if t.stopped() {
		return
	}
	way := t.stopovers()
	for _, p := range t.pools {
		if p.Rolls == Refused || p.Hosted || t.waits[p.key] == Yes {
			continue
		}
		p.machines = newMachines{before: t.before.machineSpec(p.key), after: append(way[p.key], t.after.machineSpec(p.key))}
		// A template that the base lacks looks like one without arguments.
		p.machines.before.configured = p.machines.before.configured && t.before.complete()
	}
}

// stopovers are the machines that a chained upgrade makes on its way. Patches then see the
// final version in the Cluster, and that of the step in the control plane or pool.
func (t *topology) stopovers() map[madeKey][]machineSpec {
	if t.Steps == nil || t.old == nil || t.new == t.old {
		return nil
	}
	out := map[madeKey][]machineSpec{}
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
		for _, key := range keys {
			out[key] = append(out[key], at.machineSpec(key))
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
		out = append(out, madeKey{deploymentKind.Kind, name})
	}
	for _, name := range slices.Concat(step.MachinePools...) {
		out = append(out, madeKey{machinePoolKind.Kind, name})
	}
	return out
}

// eachNewMachine makes a rule body that also sees the pools without a verdict of their own:
// those of Clusters that share one, and those of the base whose templates the input edits.
func eachNewMachine(check func(m *model, p *pool, out *checks.Sink)) func(*model, *checks.Sink) {
	return func(m *model, out *checks.Sink) {
		for _, p := range slices.Concat(m.pools, m.unjudged) {
			check(m, p, out)
		}
		for _, c := range m.alike {
			for _, like := range c.pools {
				p := *like
				p.new = c.Object
				check(m, &p, out)
			}
		}
	}
}

// addUnjudged finds the pools of the base whose new machines the input changes, although it
// does not have the pools.
func (m *model) addUnjudged() {
	all := m.dropsOldKubernetes()
	judged := map[*checks.Object]bool{}
	for _, p := range m.pools {
		judged[p.new] = true
	}
	inInput := func(o *checks.Object) bool {
		if o == nil {
			return false
		}
		_, given := m.New.Get(o.GroupKind(), o.Namespace, o.Name)
		return given
	}
	for _, gk := range []checks.GroupKind{kubeadmPlaneKind, deploymentKind, machinePoolKind} {
		for _, o := range m.Base.List(gk, "") {
			if judged[o] || inInput(o) || m.generated(o) || !m.Selects(o) {
				continue
			}
			if all || inInput(m.after.configOf(o)) || inInput(m.after.infrastructureOf(o)) {
				p := m.poolOf(o)
				m.readNewMachines(p)
				m.unjudged = append(m.unjudged, p)
			}
		}
	}
	for _, c := range m.Base.List(clusterKind, "") {
		if all && managed(c) && !judged[c] && !inInput(c) && m.Selects(c) {
			t := m.newTopology(c, c)
			t.hold()
			t.judge()
			m.unjudged = append(m.unjudged, t.pools...)
		}
	}
}

// creates reports whether the change is known to create the pool. Without a base nothing is.
func (m *model) creates(p *pool) bool {
	switch {
	case m.noBase:
		return false
	case p.topology == nil:
		return p.old == nil && (m.Whole || m.holdsKind(p.new, p.Cluster))
	case p.topology.old == nil:
		return p.topology.base == nil
	}
	_, existed := entries(p.topology.old)[p.key]
	return p.Pool != "" && !existed
}

// versionField is where the version of a pool is written.
func (p *pool) versionField() checks.Value {
	if p.topology == nil {
		return versionOf(p.new)
	}
	return p.new.Get("spec", "topology", "version")
}

// machinesAt names the new machines at one of their versions.
func (p *pool) machinesAt(step int) string {
	at := p.machines.after[step].version.String()
	if step < len(p.machines.after)-1 {
		at += ", a step of the upgrade,"
	}
	return "new machines of " + p.title() + " at " + at
}
