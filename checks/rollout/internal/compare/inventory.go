package compare

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

// Member is a pool as it is, whether or not a change concerns it.
type Member struct {
	// Rollout identifies the pool as its verdict does, and has its size and strategy.
	Rollout
	// Source is the pool's object, or the Cluster that asks for it if there is none.
	Source *model.Object
	// Kinds are those of the pool and of what it refers to, and ClusterClass for a pool of a topology.
	Kinds []string
	// Object is the pool as written or generated, and Infrastructure what its infrastructureRef
	// names. Each is nil if it is not known.
	Object, Infrastructure engine.Object
	// Configs are the bootstrap configurations of a control plane's Machines, nil unless all are known.
	Configs []engine.Object
}

// Inventory lists the pools of Cluster API in a snapshot, without hosted control planes.
func Inventory(s *model.Snapshot, gates map[string]bool) []Member {
	side := newWorld(s)
	m := &assessment{
		Input: Input{New: s, Base: s}, before: side, after: side,
		clusters: model.FindClusters(s), children: children(s), madeObjects: map[ownedKey]*model.Object{},
	}
	m.index()
	var out []Member
	generate := func() {
		for _, c := range s.List(ClusterKind, "") {
			if managed(c) {
				out = append(out, m.newTopology(c, c).members()...)
			}
		}
	}
	if engine.With(gates, generate) != nil { // Evaluate reports invalid gates
		_ = engine.With(nil, generate)
	}
	out = append(out, m.plainMembers()...)
	slices.SortFunc(out, func(a, b Member) int { return a.Compare(&b.Rollout) })
	return out
}

func (m *assessment) plainMembers() []Member {
	var out []Member
	for _, gk := range m.New.Kinds() {
		if !Reads(gk) || !m.isPoolKind(gk) {
			continue
		}
		for _, o := range m.New.List(gk, "") {
			listed := m.generated(o) && managed(m.after.find(ClusterKind, o.Namespace, m.clusters.Of(o)))
			if !listed && hasMachines(o) {
				out = append(out, m.member(m.poolOf(o).Rollout, o))
			}
		}
	}
	return out
}

func (m *assessment) member(r Rollout, o *model.Object) Member {
	out := Member{Rollout: r, Source: o, Kinds: []string{o.Kind}, Object: m.after.data(o)}
	for _, path := range TemplateRefs() {
		if ref := o.Get(path...); ref.Exists() {
			out.Kinds = append(out.Kinds, ref.Get("kind").Text())
		}
	}

	out.Infrastructure = m.after.data(m.after.resolve(o, InfrastructurePath...))
	out.How = strategy(out.Object)
	if o.Group() == ClusterGroup {
		return out
	}

	for _, machine := range m.children[o.Reference()] {
		config := m.after.data(m.after.resolve(machine, "spec", "bootstrap", "configRef"))
		if config == nil {
			out.Configs = nil
			break
		}
		out.Configs = append(out.Configs, config)
	}
	return out
}

// members prefers the observed objects to the generated ones.
func (t *topology) members() []Member {
	t.after.generate()
	t.list()
	var out []Member
	for _, p := range t.pools {
		if p.Hosted {
			continue
		}
		member := t.generatedMember(p)
		if p.seen != nil {
			member = t.member(p.Rollout, p.seen)
		}
		member.Kinds = append(member.Kinds, ClassKind.Kind)
		out = append(out, member)
	}
	return out
}

func (t *topology) generatedMember(p *pool) Member {
	made, _ := t.after.made(p.key)
	out := Member{Rollout: p.Rollout, Source: t.new, Kinds: []string{p.Kind}}
	for _, template := range made.Templates {
		_, kind := provider.GroupKind(template)
		out.Kinds = append(out.Kinds, kind)
	}

	if t.after.complete() {
		out.Object = made.Object
		out.Infrastructure = infrastructureOf(made)
	}

	out.How = strategy(made.Object)
	return out
}
