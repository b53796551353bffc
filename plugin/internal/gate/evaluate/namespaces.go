package evaluate

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Deleting a Namespace deletes its pools. Package apply follows that for a Namespace that is
// pruned under a known name. This file handles one whose name is computed, or that is embedded in another object.
// gap_risks.go handles those in gaps.

// namespaceHazard says how a change may delete the Namespace of a pool, or returns "".
func namespaceHazard(c *objectChange, poolNamespaces func() poolNamespaceList) string {
	gk := c.object().GroupKind()
	switch {
	case c.action == kept: // It leaves the manifests, but is not pruned.
		return ""
	case manifest.IsWrapper(gk):
		return wrapperHazard(c, poolNamespaces)
	case manifest.IsNamespace(gk) && c.action != created && hasComputedName(c.old):
		return computedNamespaceHazard(c, poolNamespaces)
	}
	return ""
}

// computedNamespaceHazard is namespaceHazard for a Namespace such as ${TEAM}, which may be that of any pool.
func computedNamespaceHazard(c *objectChange, poolNamespaces func() poolNamespaceList) string {
	switch {
	case !poolNamespaces().has(anyName):
		return ""
	case c.action == deleted:
		return "the change deletes a Namespace whose name cannot be computed, and that Namespace may contain a pool"
	case c.hiddenChange != "": // An unreadable input changes, such as an encrypted value, and may rename it.
		return "this Namespace may contain a pool, and " + c.hiddenChange
	}
	return ""
}

// poolNamespaceList has the deletable Namespaces with pools, in either revision and any management cluster.
type poolNamespaceList []render.NamespacePattern

func findPoolNamespaces(change *pipeline.Change, machineKinds []kinds.Link) poolNamespaceList {
	var found []render.NamespacePattern
	objects := append(storedObjects(change), lists.FlatMap(change.Scopes, func(s *pipeline.Scope) []*model.Object { return s.Desired.All() })...)
	for _, u := range target.DeliveredUnits(change.Units.HeadAndBase()) {
		found = append(found, render.HiddenPoolNamespaces(u.Unit)...)
		for _, o := range u.Objects {
			objects = append(objects, o.Object)
			if !isKindWithMachines(o.GroupKind(), machineKinds) || target.IsClusterctlTemplate(u, o) {
				continue
			}
			if pattern, isUnknown := render.UnknownNamespace(u.Unit, o); isUnknown {
				found = append(found, render.NamespacePattern{Name: pattern})
			}
		}
	}
	for _, o := range objects {
		if isKindWithMachines(o.GroupKind(), machineKinds) {
			found = append(found, render.NamespacePattern{Name: o.Namespace})
		}
	}
	return lists.Filter(lists.Distinct(found), func(n render.NamespacePattern) bool { return manifest.CanDeleteNamespace(n.Name) })
}

func isKindWithMachines(gk model.GroupKind, machineKinds []kinds.Link) bool {
	return kinds.OwnsMachines(gk) || kinds.RoleOf(gk) == kinds.Product || kinds.AnyHasKind(machineKinds, gk)
}

// anyName stands for a name that cannot be computed, as it does in a kinds.Link.
const anyName = ""

// matching lists the Namespaces of a name in which pools were seen. It is for a Namespace that is only assumed to be
// deleted, so a fixed name does not match an unknown one: that would block every add-on with a Namespace.
func (l poolNamespaceList) matching(name string) []string {
	return lists.FilterMap(l, func(n render.NamespacePattern) (string, bool) {
		return cmp.Or(name, n.Name), !n.IsAssumed && (name == anyName || !n.IsUnknown() && render.GlobsOverlap(n.Name, name))
	})
}

// mayInclude reports whether a deleted Namespace may be one of the list.
func (l poolNamespaceList) mayInclude(namespace render.NamespacePattern) bool {
	return manifest.CanDeleteNamespace(namespace.Name) && slices.ContainsFunc(l, func(n render.NamespacePattern) bool { return n.IsDeletedWith(namespace) })
}

func (l poolNamespaceList) has(name string) bool { return len(l.matching(name)) > 0 }

func hasComputedName(o *model.Object) bool {
	return manifest.IsComputed(o.Name) || slices.ContainsFunc(o.Placeholders, func(p model.Placeholder) bool {
		return p.Field == "metadata.name" && render.LacksValue(p)
	})
}

// wrapperHazard is namespaceHazard for an object that embeds manifests, such as a ManifestWork.
func wrapperHazard(c *objectChange, poolNamespaces func() poolNamespaceList) string {
	for _, name := range manifest.DeletedNamespaces(c.old, c.new) {
		switch {
		case manifest.IsComputed(name) && poolNamespaces().has(anyName):
			return "the change deletes an embedded Namespace whose name is unknown, and that Namespace may contain a pool or cluster"
		case poolNamespaces().mayInclude(render.NamespacePattern{Name: name, IsAssumed: true}): // A wrapper may go to any cluster.
			return `this object manages the Namespace "` + name + `", and the change deletes that Namespace. A pool or cluster is in a Namespace of that name, and may be deleted too`
		}
	}
	return ""
}
