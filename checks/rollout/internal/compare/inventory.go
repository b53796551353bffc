package compare

import (
	"path"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// Member is a pool (a control plane or worker pool) in the inventory of a snapshot.
type Member struct {
	// Rollout holds the pool's identity, size and strategy.
	Rollout
	// Source is the pool's object, or its Cluster if the pool is yet to be generated.
	Source *model.Object
	// Kinds are the kinds of the pool and of the objects that it refers to, plus ClusterClass if a
	// topology generates it.
	Kinds []string
	// Object is the pool as written or generated, and Infrastructure what its infrastructureRef
	// names. Each is nil if it is not known.
	Object, Infrastructure engine.Object
	// Configs are the bootstrap configurations of a control plane's Machines, nil unless all are known.
	Configs []engine.Object
	// HasMetadataPatch is true if the ClusterClass patches spec.template.metadata of a template of the pool's Machines.
	HasMetadataPatch bool
}

// Inventory lists the pools of Cluster API in a snapshot, without hosted control planes.
func Inventory(s *model.Snapshot, gates map[string]bool) []Member {
	// Reuse the code that compares a change, with the same snapshot as the old and the new state.
	store := newObjectStore(s)
	m := &assessment{
		Input: Input{New: s, Base: s}, oldStore: store, newStore: store,
		clusterIndex: model.FindClusters(s), childrenByOwner: childrenByOwner(s), observedPools: map[clusterPoolKey]*model.Object{},
	}
	m.indexObservedPools()

	var out []Member
	generate := func() {
		for _, c := range s.List(model.ClusterKind, "") {
			if hasTopology(c) {
				out = append(out, m.uneditedTopology(c).members()...)
			}
		}
	}
	if engine.With(gates, generate) != nil { // the gates are invalid, which Evaluate reports
		_ = engine.With(nil, generate)
	}

	out = append(out, m.standaloneMembers()...)
	slices.SortFunc(out, func(a, b Member) int { return a.Compare(&b.Rollout) })
	return out
}

func (m *assessment) standaloneMembers() []Member {
	var out []Member
	for _, gk := range m.New.Kinds() {
		if !IsRelevantKind(gk) || !m.isPoolKind(gk) {
			continue
		}
		for _, o := range m.New.List(gk, "") {
			listedByTopology := m.isGenerated(o) && hasTopology(m.newStore.find(model.ClusterKind, o.Namespace, m.clusterIndex.Of(o)))
			if !listedByTopology && hasMachines(o) {
				out = append(out, m.member(m.newStandalonePool(o).Rollout, o))
			}
		}
	}
	return out
}

// member describes a pool that exists as an object.
func (m *assessment) member(r Rollout, o *model.Object) Member {
	out := Member{Rollout: r, Source: o, Kinds: []string{o.Kind}, Object: m.newStore.data(o)}
	for _, path := range TemplateRefs() {
		if ref := o.Get(path...); ref.Exists() {
			out.Kinds = append(out.Kinds, ref.Get("kind").Text())
		}
	}

	out.Infrastructure = m.newStore.data(m.newStore.resolve(o, InfrastructurePath...))
	out.How = rolloutStrategy(out.Object)
	if o.Group() == wellknown.ClusterAPIGroup {
		return out // a worker pool; only control planes have Configs
	}

	for _, machine := range m.childrenByOwner[o.Reference()] {
		config := m.newStore.data(m.newStore.resolve(machine, "spec", "bootstrap", "configRef"))
		if config == nil {
			out.Configs = nil
			break
		}
		out.Configs = append(out.Configs, config)
	}
	return out
}

// members lists the pools that a Cluster's topology generates, without a hosted control plane. It
// describes a pool by its object in the snapshot (observed) if there is one.
func (t *topology) members() []Member {
	t.after.generate()
	t.addPools()
	var out []Member
	for _, p := range t.pools {
		if p.Hosted {
			continue
		}
		member := t.generatedMember(p)
		if p.observed != nil {
			member = t.assessment.member(p.Rollout, p.observed)
		}
		member.HasMetadataPatch = t.after.hasClass() && p.hasMetadataPatch(t.after.blueprint.class, member.Kinds)
		member.Kinds = append(member.Kinds, model.ClusterClassKind.Kind)
		out = append(out, member)
	}
	return out
}

// hasMetadataPatch reports whether an inline patch writes to the metadata in one of the pool's templates, whose kinds
// are given. A MachinePool has no templates, and such a patch only labels its objects.
func (p *pool) hasMetadataPatch(class *model.Object, kinds []string) bool {
	writesMetadata := func(patch model.Value) bool {
		return strings.HasPrefix(patch.Find("path").Text(), "/spec/template/metadata")
	}
	isOwnClass := func(name model.Value) bool {
		matches, _ := path.Match(name.Text(), p.entry.Find("class").Text()) // A name may begin or end with *.
		return matches && p.Kind == model.MachineDeploymentKind.Kind
	}
	return slices.ContainsFunc(model.ValuesAt(class.Value, []string{"spec", "patches", "*", "definitions", "*"}), func(d model.Value) bool {
		match := d.Find("selector", "matchResources")
		selectsPool := p.isControlPlaneEntry() && poolspec.IsTrue(match.Find("controlPlane")) ||
			slices.ContainsFunc(match.Find("machineDeploymentClass", "names").Items(), isOwnClass)
		return selectsPool && slices.Contains(kinds, d.Find("selector", "kind").Text()) && slices.ContainsFunc(d.Find("jsonPatches").Items(), writesMetadata)
	})
}

// generatedMember describes a pool that exists only as an entry of a topology.
func (t *topology) generatedMember(p *pool) Member {
	generated, _ := t.after.generatedPool(p.key)
	out := Member{Rollout: p.Rollout, Source: t.new, Kinds: []string{p.Kind}}
	for _, template := range generated.Templates {
		_, kind := provider.GroupKind(template)
		out.Kinds = append(out.Kinds, kind)
	}

	if t.after.isFullyGenerated() {
		out.Object = generated.Object
		out.Infrastructure = infrastructureOf(generated)
	}

	out.How = rolloutStrategy(generated.Object)
	return out
}
