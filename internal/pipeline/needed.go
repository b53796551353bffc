package pipeline

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shortcut"
)

// A comparison of two revisions renders only those charts, Kustomizations and other units that its verdict
// depends on. The others stay pending. If a change edits the overlay of one Cluster in a fleet, that
// overlay is rendered in base and head. Its objects then show what else is needed, such as the unit with
// the ClusterClass. This file picks the units for each such round.

// These are categories of a unit's Content, which its text shows before it is rendered.
const (
	// machineContent is Clusters, ClusterClasses, pools and templates.
	machineContent = manifest.Clusters | manifest.Machines
	// relevantContent adds ConfigMaps, Secrets, and the objects of Flux and Argo CD.
	relevantContent = machineContent | manifest.ConfigMapsAndSecrets | manifest.Definitions
)

// initiallyNeeded selects the units whose inputs differ between base and head. If one of them has only
// Clusters, it adds the units with only pools, templates and ClusterClasses, which those Clusters
// probably use. That usually saves two rounds of comparison.
func (r *Revisions) initiallyNeeded() func(*render.Unit) bool {
	head := r.Head.Units()
	// The units are not paired yet. But ChangeDigest covers the inputs of a unit, so the digest of an
	// unchanged one occurs equally often in head and base.
	headMinusBase := make(map[string]int, len(head))
	for _, u := range head {
		headMinusBase[u.ChangeDigest]++
	}
	for _, u := range r.Base.Units() {
		headMinusBase[u.ChangeDigest]--
	}

	changed := func(u *render.Unit) bool { return u.Selected && headMinusBase[u.ChangeDigest] != 0 }
	changesClusters := slices.ContainsFunc(head, func(u *render.Unit) bool {
		hasOnlyClusters := u.Content == manifest.Clusters
		return hasOnlyClusters && changed(u)
	})
	return func(u *render.Unit) bool {
		hasOnlyPoolsAndClasses := u.Content == manifest.Machines
		return changed(u) || (changesClusters && hasOnlyPoolsAndClasses)
	}
}

// unitsToRenderNext lists the pending (not yet rendered) units of both sides that the verdict depends
// on. It returns the most urgent group only, and is called again once that is rendered.
func (c *Change) unitsToRenderNext() []*render.Unit {
	groupsByUrgency := []func([]*target.Unit) []*render.Unit{
		unitsToCompare,
		changedUnselectedUnits,
		c.unitsInOtherRepositories,
		c.possibleControllerUnits,
		c.unchangedUnitsToRender,
		c.possibleUsersOfSkippedObjects,
		c.possibleUsersOfAddOns,
		unitsRepeatedByListings,
	}

	units := slices.Concat(c.Units.Head, c.Units.Base)
	for _, group := range groupsByUrgency {
		if needed := group(units); len(needed) > 0 {
			return needed
		}
	}
	return nil
}

// unitsToCompare lists the changed units that the user selected. It adds those that are already rendered
// on the other side, where their objects would otherwise look deleted or new.
func unitsToCompare(units []*target.Unit) []*render.Unit {
	return pendingUnits(units, func(u *target.Unit) bool {
		isRenderedOnOtherSide := u.OtherSide != nil && !u.OtherSide.Pending
		return isRenderedOnOtherSide || u.SelectedOnEitherSide() && unitOrDeliveryChanges(u)
	})
}

// changedUnselectedUnits lists the other changed units that may hold what a selected one uses, such as a
// template or a ConfigMap.
func changedUnselectedUnits(units []*target.Unit) []*render.Unit {
	return pendingUnits(units, func(u *target.Unit) bool { return unitOrDeliveryChanges(u) && mentionsRelevantKinds(u) })
}

// unitsRepeatedByListings lists the units that show whether a rendered kustomization only repeats what they deliver.
func unitsRepeatedByListings(units []*target.Unit) []*render.Unit {
	return pendingUnits(target.UnitsRepeatedByListings(units), func(*target.Unit) bool { return true })
}

func mentionsRelevantKinds(u *target.Unit) bool { return u.Content.Has(relevantContent) }

// unitsInOtherRepositories lists the units whose source is not downloaded yet, if the change may affect them.
func (c *Change) unitsInOtherRepositories(units []*target.Unit) []*render.Unit {
	postponed := pendingUnits(units, (*target.Unit).Postponed)
	if len(postponed) == 0 || !c.mayReachOtherRepositories(units) {
		return nil
	}
	return postponed
}

// possibleControllerUnits lists the units that may install a controller, if a verdict depends on the
// version of one. Not every controller release supports these changes:
//
//   - An edit of a Cluster in which a pool is pinned to its own Kubernetes version.
//   - A control plane version that needs a certain release of its provider.
//   - A new Kubernetes minor, or a manifest that begins to use a recent API version.
//
// The last is frequent, so to save time it skips the units whose text names no machine API.
func (c *Change) possibleControllerUnits(units []*target.Unit) []*render.Unit {
	if !slices.ContainsFunc(c.outcomes, dependsOnControllerVersion) {
		return nil
	}

	candidates := pendingUnits(units, func(*target.Unit) bool { return true })
	needsFullSearch := slices.ContainsFunc(c.outcomes, changesPinnedCluster) || slices.ContainsFunc(c.outcomes, needsControlPlaneRelease)
	if !needsFullSearch && shortcut.Allowed() { // only tests forbid shortcuts
		candidates = c.withoutUnrelatedByText(candidates)
	}
	return c.withoutUnusedAddOns(candidates)
}

func pendingUnits(units []*target.Unit, wanted func(*target.Unit) bool) []*render.Unit {
	return lists.FilterMap(units, func(u *target.Unit) (*render.Unit, bool) { return u.Unit, u.Pending && wanted(u) })
}

// embedsManifests reports whether an object contains other manifests, whose users may be in any unit.
func embedsManifests(o *apply.Outcome) bool {
	return slices.ContainsFunc(o.Desired, kinds.EmbedsMachineManifest) || slices.ContainsFunc(o.Old, kinds.EmbedsMachineManifest)
}

// unitOrDeliveryChanges reports whether a unit may give other objects in the head than in the base, or
// is applied in another way.
func unitOrDeliveryChanges(u *target.Unit) bool {
	if u.Changed() {
		return true // it is new, removed or edited
	}
	if !u.DeletionRisk.IsZero() {
		return true // for example, its Namespace is deleted
	}
	movesToOtherCluster := u.ManagementClusterPath != u.OtherSide.ManagementClusterPath
	mayReadEditedFile := u.PossibleInputsDigest != u.OtherSide.PossibleInputsDigest
	return movesToOtherCluster || mayReadEditedFile || definitionOrAncestorChanges(u)
}

// definitionOrAncestorChanges reports whether the Flux or Argo CD object of a unit, or that of a unit above
// it, is edited or gets another parent. A field such as prune is in no digest, but decides what is deleted.
func definitionOrAncestorChanges(u *target.Unit) bool {
	for ; u != nil && u.Definition != nil; u = u.ParentUnit {
		if u.OtherSide == nil || !manifest.Equal(u.Definition.Object, u.OtherSide.Definition.Object) {
			return true
		}
		if u.ParentUnit != nil && u.ParentUnit.OtherSide != u.OtherSide.ParentUnit { // It gets another parent.
			return true
		}
	}
	return false
}
