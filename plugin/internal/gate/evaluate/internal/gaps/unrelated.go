package gaps

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
)

// With --unrelated the user says that a remote chart or kustomize resource, which is not rendered (a Gap),
// creates no machines. Its change then passes. This file finds the changes that must fail all the same,
// because they affect machines that are defined elsewhere:
//
//   - The chart that installs Cluster API, Flux or Argo CD is removed, and its CRDs with it.
//   - A patch for the remote resource targets an object that pools need, such as their Namespace.
//
// risks.go adds the Namespaces and ConfigMaps that rendering shows an ApplicationSet to delete or edit.

// whyNotUnrelated says how a changed gap may affect pools although it makes none, or returns "".
func (f *finder) whyNotUnrelated(g Gap) string {
	if !f.change.ComparesRevisions() || !g.Changed {
		return ""
	}

	if removesController(g) {
		return "it installs a controller that manages machines, and pruning that controller's CRDs would delete the machines"
	}
	if f.removesGitOpsToolOfPools(g) {
		return "it installs the Flux or Argo CD that applies pools, and pruning that tool's CRDs can delete the pools"
	}
	if g.LeavesOutputUsable() && slices.Contains(g.Listed, render.OtherManagersLink) && f.hidesEditOfOtherManagers(g.Unit) && g.Unit.ReachesOtherManager() {
		return mayChangeOtherManagers
	}
	for _, link := range g.Unit.ObjectsAtStake(g.Gap) {
		switch {
		case !f.poolsDependOn(g, link):
		case link == render.OtherManagersLink:
			return mayChangeOtherManagers
		default:
			return "it may change " + describeLink(link) + ", on which pools may depend"
		}
	}
	return ""
}

const mayChangeOtherManagers = "it may change an object from which another controller creates or configures nodes"

func removesController(g Gap) bool {
	changeRemovesGap := g.InBase
	return changeRemovesGap && g.Unit.LosesController(g.Gap, headOf(g.Unit))
}

// removesGitOpsToolOfPools reports whether a gap that the change removes installs Flux or Argo CD in a
// cluster where that tool applies pools.
func (f *finder) removesGitOpsToolOfPools(g Gap) bool {
	if !g.InBase { // The change does not remove the gap.
		return false
	}

	removedAPIGroups := g.Unit.LostGitOpsGroups(g.Gap, headOf(g.Unit))
	return slices.ContainsFunc(f.change.Units.Base, func(u *target.Unit) bool {
		// Definition is the unit's Kustomization, HelmRelease or Application.
		losesItsCRD := u.IsControllerManaged() && slices.Contains(removedAPIGroups, u.Definition.Group())
		if !losesItsCRD {
			return false
		}
		return clusterThatReconciles(u).MayBeSame(g.Unit.Target) && f.isKnownToDeliverPools(u)
	})
}

// clusterThatReconciles returns the cluster that has the Application or Kustomization itself, which may
// apply its objects to another. That is the destination of its parent, or else the management cluster.
func clusterThatReconciles(u *target.Unit) target.Key {
	cluster := target.Key{Folder: u.Target.Folder}
	if u.ParentUnit != nil && u.ParentUnit.IsControllerManaged() {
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
