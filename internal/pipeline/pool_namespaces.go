package pipeline

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// PoolNamespaces has the deletable Namespaces with pools, in either revision and any management cluster.
type PoolNamespaces []render.NamespacePattern

// PoolNamespaces lists the Namespaces whose deletion would delete pools.
func (c *Change) PoolNamespaces(machineKinds kinds.Set) PoolNamespaces {
	var found []render.NamespacePattern
	objects := append(c.StoredObjects(), c.DesiredObjects()...)
	for _, u := range target.DeliveredUnits(c.Units.HeadAndBase()) {
		found = append(found, render.HiddenPoolNamespaces(u.Unit)...)
		for _, o := range u.Objects {
			objects = append(objects, o.Object)
			if !kinds.HasMachines(o.GroupKind(), machineKinds) || target.IsClusterctlTemplate(u, o) {
				continue
			}
			if pattern, isUnknown := render.UnknownNamespace(u.Unit, o); isUnknown {
				found = append(found, render.NamespacePattern{Name: pattern})
			}
		}
	}
	for _, o := range objects {
		if kinds.HasMachines(o.GroupKind(), machineKinds) {
			found = append(found, render.NamespacePattern{Name: o.Namespace})
		}
	}
	return lists.Filter(lists.Distinct(found), func(n render.NamespacePattern) bool { return manifest.CanDeleteNamespace(n.Name) })
}

// Matching lists the Namespaces of a name in which pools were seen. It is for a Namespace that is only assumed to be
// deleted, so a fixed name does not match an unknown one: that would block every add-on with a Namespace.
func (l PoolNamespaces) Matching(name string) []string {
	return lists.FilterMap(l, func(n render.NamespacePattern) (string, bool) {
		return cmp.Or(name, n.Name), !n.IsAssumed && (name == kinds.AnyName || !n.IsUnknown() && render.GlobsOverlap(n.Name, name))
	})
}

// MayInclude reports whether a deleted Namespace, whose name has a * for each unknown part, may be one of the list.
// Its destination does not matter, because one cluster can have several addresses.
func (l PoolNamespaces) MayInclude(name string) bool {
	return manifest.CanDeleteNamespace(name) && slices.ContainsFunc(l, func(n render.NamespacePattern) bool { return render.GlobsOverlap(n.Name, name) })
}

// Has reports whether Matching finds any Namespace.
func (l PoolNamespaces) Has(name string) bool { return len(l.Matching(name)) > 0 }
