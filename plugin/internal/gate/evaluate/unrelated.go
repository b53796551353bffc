package evaluate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// With --unrelated the user says that a remote chart or kustomize resource, which is not rendered (a Gap),
// creates no machines. Its change then passes. This file finds the changes that must fail all the same,
// because they affect machines that are defined elsewhere:
//
//   - The chart that installs Cluster API, Flux or Argo CD is removed, and its CRDs with it.
//   - A patch for the remote resource targets an object that pools need, such as their Namespace.
//   - The folder of an ApplicationSet loses that Namespace, or has an edit of a NodePool's ConfigMap.

// whyNotUnrelated says how a changed gap may affect pools although it makes none, or returns "".
func (f *gapFinder) whyNotUnrelated(g Gap) string {
	if !f.change.ComparesRevisions() || !g.Changed {
		return ""
	}

	if removesController(g) {
		return "it installs a controller that manages machines, and pruning that controller's CRDs would delete the machines"
	}
	if f.removesGitOpsToolOfPools(g) {
		return "it installs the Flux or Argo CD that applies pools, and pruning that tool's CRDs can delete the pools"
	}
	possiblyChangedObjects := slices.Concat(g.Unit.ObjectsAtStake(g.Gap), f.dependenciesChangedInFolders(g))
	for _, link := range possiblyChangedObjects {
		if f.poolsDependOn(g, link) {
			return "it may change " + describeLink(link) + ", on which pools may depend"
		}
	}
	return ""
}

// dependenciesChangedInFolders lists the Namespaces that leave the folders of an ApplicationSet, and the node
// configuration that changes there. If the set has generated Applications, their objects are judged instead.
func (f *gapFinder) dependenciesChangedInFolders(g Gap) []kinds.Link {
	if g.Unit.Kind != manifest.ApplicationSet.Kind || len(g.Unit.Objects) > 0 {
		return nil
	}
	changed := lists.Filter(g.Items, func(item render.GapItem) bool {
		switch o := item.Object; {
		case o == nil:
			return false
		case manifest.IsNamespace(o.GroupKind()):
			return f.leavesFolders(g.Unit, o.Name)
		default:
			mayBeIt := func(ref model.Reference) bool { return o.Link().Names(ref) && !f.isCompared(ref) }
			return slices.ContainsFunc(f.poolDependencies(), mayBeIt) && !hasSameObject(g.Unit.OtherSide, item)
		}
	})
	return append(namespacesLeavingCharts(g), lists.Map(changed, func(item render.GapItem) kinds.Link { return item.Object.Link() })...)
}

// namespacesLeavingCharts lists the Namespaces that the charts of an ApplicationSet name only in the base.
func namespacesLeavingCharts(g Gap) []kinds.Link {
	return lists.Filter(g.Listed, func(link kinds.Link) bool {
		mayHaveIt := func(gap render.Gap) bool { return gap.Extent != render.OnlyListed || slices.Contains(gap.Listed, link) }
		return g.InBase && link.Kind == manifest.Namespace.Kind && link.Name != anyName &&
			(isRemovedUnit(g.Unit) || !slices.ContainsFunc(headVersionOf(g.Unit).Gaps, mayHaveIt))
	})
}

// isCompared reports whether the rules see an object, as they do in a set's folder if it names its namespace.
func (f *gapFinder) isCompared(ref model.Reference) bool {
	return slices.ContainsFunc(f.change.Scopes, func(s *pipeline.Scope) bool { return s.Outcome(ref) != nil })
}

// hasSameObject compares no digests, because those change with every edit of the set. The set may be nil.
func hasSameObject(set *target.Unit, item render.GapItem) bool {
	return set != nil && slices.ContainsFunc(gapItems(set), func(other render.GapItem) bool {
		return other.Folder == item.Folder && other.Object != nil && other.Object.Link() == item.Object.Link() &&
			manifest.Canonical(other.Object.Value, "metadata") == manifest.Canonical(item.Object.Value, "metadata")
	})
}

func removesController(g Gap) bool {
	changeRemovesGap := g.InBase
	return changeRemovesGap && g.Unit.LosesController(g.Gap, headOf(g.Unit))
}

// removesGitOpsToolOfPools reports whether a gap that the change removes installs Flux or Argo CD in a
// cluster where that tool applies pools.
func (f *gapFinder) removesGitOpsToolOfPools(g Gap) bool {
	if changeRemovesGap := g.InBase; !changeRemovesGap {
		return false
	}

	removedAPIGroups := g.Unit.LostGitOpsGroups(g.Gap, headOf(g.Unit))
	return slices.ContainsFunc(f.change.Units.Base, func(u *target.Unit) bool {
		// Definition is the unit's Kustomization, HelmRelease or Application.
		losesItsCRD := isControllerManaged(u) && slices.Contains(removedAPIGroups, u.Definition.Group())
		if !losesItsCRD {
			return false
		}
		return mayBeSameTarget(clusterThatReconciles(u), g.Unit.Target) && f.isKnownToDeliverPools(u)
	})
}

// clusterThatReconciles returns the cluster that has the Application or Kustomization itself, which may
// apply its objects to another. That is the destination of its parent, or else the management cluster.
func clusterThatReconciles(u *target.Unit) target.Key {
	cluster := target.Key{Folder: u.Target.Folder}
	if u.ParentUnit != nil && isControllerManaged(u.ParentUnit) {
		cluster.Destination = u.ParentUnit.Target.Destination
	}
	return cluster
}

// headOf returns what a unit of the base becomes, or nil if it is removed.
func headOf(baseUnit *target.Unit) *render.Unit {
	if counterpart := target.Counterpart(baseUnit); counterpart != nil {
		return counterpart.Unit
	}
	return nil
}

func describeLink(link kinds.Link) string {
	if link.Name == "" {
		return "a " + link.Kind
	}
	return "the " + link.Kind + " " + link.Name
}
