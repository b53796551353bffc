package compare

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// otherPools finds the pools that exist after the change, and that it does not affect. Unlike
// verdicts, they do not depend on the user's selection: they still take hosts and read Secrets.
func (m *assessment) otherPools(inNamespace func(string) bool) []*pool {
	listed := map[model.Reference]bool{}
	for _, p := range slices.Concat(m.pools, m.unjudged) {
		listed[p.new.Reference()] = true
	}

	for _, cluster := range m.alike {
		listed[cluster.Reference()] = true
	}

	var out []*pool
	var topologies []*topology
	for _, gk := range m.after.kinds() {
		isPool := m.isPoolKind(gk)
		if !isPool && gk != ClusterKind {
			continue
		}

		for _, o := range m.after.list(gk, "") {
			switch {
			case listed[o.Reference()], !inNamespace(o.Namespace):
			case isPool && m.standsAlone(o):
				p := m.poolOf(o)
				m.readNewMachines(p)
				out = append(out, p)
			case !isPool && managed(o):
				t := m.newTopology(o, o)
				t.hold()
				topologies = append(topologies, t)
			}
		}
	}

	judgeAll(topologies)
	for _, t := range topologies {
		out = append(out, t.pools...)
	}
	return out
}

// standsAlone reports whether a pool is neither made by a topology, nor deleted with its Cluster.
func (m *assessment) standsAlone(o *model.Object) bool {
	if _, owned := o.Label(OwnedLabel); owned || m.generated(o) {
		return false
	}

	cluster := model.Reference{GroupKind: ClusterKind, Namespace: o.Namespace, Name: m.clusters.Of(o)}
	return !slices.ContainsFunc(m.Removed, func(removed *model.Object) bool { return removed.Reference() == cluster })
}

// kinds lists each kind of a side once.
func (w *world) kinds() []model.GroupKind {
	var out []model.GroupKind
	for _, s := range w.layers {
		for _, gk := range s.Kinds() {
			if !slices.Contains(out, gk) {
				out = append(out, gk)
			}
		}
	}
	return out
}

// list has the objects of a kind, each as the first layer with its name has it. The empty
// namespace stands for all.
func (w *world) list(gk model.GroupKind, namespace string) []*model.Object {
	var out []*model.Object
	seen := map[model.Reference]bool{}
	for _, s := range w.layers {
		for _, o := range s.List(gk, namespace) {
			if !seen[o.Reference()] {
				seen[o.Reference()] = true
				out = append(out, o)
			}
		}
	}
	return out
}
