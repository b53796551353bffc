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
type poolNamespaceList []render.PoolNamespace

func findPoolNamespaces(change *pipeline.Change, machineKinds []kinds.Link) poolNamespaceList {
	var found []render.PoolNamespace
	objects := append(storedObjects(change), lists.FlatMap(change.Scopes, func(s *pipeline.Scope) []*model.Object { return s.Desired.All() })...)
	for _, u := range target.DeliveredUnits(headAndBaseUnits(change)) {
		found = append(found, render.HiddenPoolNamespaces(u.Unit)...)
		objects = append(objects, lists.Map(u.Objects, func(o *render.Object) *model.Object { return o.Object })...)
	}
	for _, o := range objects {
		if isKindWithMachines(o.GroupKind(), machineKinds) {
			found = append(found, render.PoolNamespace{Name: o.Namespace})
		}
	}
	return lists.Filter(lists.Distinct(found), func(n render.PoolNamespace) bool { return manifest.CanDeleteNamespace(n.Name) })
}

func isKindWithMachines(gk model.GroupKind, machineKinds []kinds.Link) bool {
	return kinds.OwnsMachines(gk) || kinds.RoleOf(gk) == kinds.Product || kinds.AnyHasKind(machineKinds, gk)
}

// anyName stands for a name that cannot be computed, as it does in a kinds.Link.
const anyName = ""

// matching lists the Namespaces of a name in which pools were seen.
func (l poolNamespaceList) matching(name string) []string {
	return lists.FilterMap(l, func(n render.PoolNamespace) (string, bool) {
		return cmp.Or(name, n.Name), !n.IsAssumed && (name == anyName || n.Matches(name))
	})
}

func (l poolNamespaceList) has(name string) bool { return len(l.matching(name)) > 0 }

// mayHave also counts assumed pools. It is for a Namespace that the change is known to delete.
func (l poolNamespaceList) mayHave(name string) bool {
	return slices.ContainsFunc(l, func(n render.PoolNamespace) bool { return n.Matches(name) })
}

// unknownNamespaceNotes admits that a Namespace which leaves git passes, although an ApplicationSet may put pools
// into it. A block would stop the removal of every Namespace in a fleet whose destination is a bare {{name}}.
func unknownNamespaceNotes(change *pipeline.Change) []string {
	isSetWithGaps := func(u *target.Unit) bool { return u.Kind == manifest.ApplicationSet.Kind && len(u.Gaps) > 0 }
	sets := lists.Filter(target.DeliveredUnits(change.Units.Head), isSetWithGaps)
	if len(sets) == 0 {
		return nil
	}
	remaining := namespacesOf(change.Units.Head)
	removed := lists.Filter(namespacesOf(change.Units.Base), func(name string) bool { return !slices.Contains(remaining, name) })
	if len(removed) == 0 {
		return nil
	}

	const shownNames = 3
	hidesPools := func(n render.PoolNamespace) bool { return n.IsUnknown() && !n.IsAssumed }
	return lists.FilterMap(sets, func(set *target.Unit) (string, bool) {
		note := set.String() + " puts pools into Namespaces whose names are unknown. Make sure that no pool is in a Namespace that this change removes: "
		return note + lists.JoinAtMost(removed, shownNames) + ".", slices.ContainsFunc(render.HiddenPoolNamespaces(set.Unit), hidesPools)
	})
}

// namespacesOf lists the Namespaces that units deliver, including those in the folders of an ApplicationSet.
func namespacesOf(units []*target.Unit) []string {
	return lists.SortedUnique(lists.FlatMap(target.DeliveredUnits(units), func(u *target.Unit) []string {
		inFolders := lists.FilterMap(gapItems(u), func(item render.GapItem) (*render.Object, bool) { return item.Object, item.Object != nil })
		return lists.FilterMap(slices.Concat(u.Objects, inFolders), func(o *render.Object) (string, bool) {
			return o.Name, manifest.IsNamespace(o.GroupKind())
		})
	}))
}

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
		case poolNamespaces().has(name):
			return `this object manages the Namespace "` + name + `", and the change deletes that Namespace. A pool or cluster is in a Namespace of that name, and may be deleted too`
		}
	}
	return ""
}
