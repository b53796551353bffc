package pipeline

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shortcut"
)

// machineContent marks a unit (a chart, Kustomization or the like) that may contain Clusters, pools or
// templates.
const machineContent = manifest.Clusters | manifest.Machines

// initiallyNeeded selects the units whose inputs differ between base and head. If one of them has only
// Clusters, it adds the units with only pools, templates and ClusterClasses (Content == Machines),
// which those Clusters probably use. That usually saves two rounds of comparison.
func (r *Revisions) initiallyNeeded() func(*render.Unit) bool {
	head := r.Head.Units()
	// headMinusBase is not zero for a digest that one side has more often than the other.
	headMinusBase := make(map[string]int, len(head))
	for sign, units := range map[int][]*render.Unit{1: head, -1: r.Base.Units()} {
		for _, u := range units {
			headMinusBase[u.ChangeDigest] += sign
		}
	}
	changed := func(u *render.Unit) bool { return u.Selected && headMinusBase[u.ChangeDigest] != 0 }
	changesClusters := slices.ContainsFunc(head, func(u *render.Unit) bool { return changed(u) && u.Content == manifest.Clusters })
	return func(u *render.Unit) bool { return changed(u) || changesClusters && u.Content == manifest.Machines }
}

// unitsToRenderNext lists the pending (not yet rendered) units of both sides that the verdict depends
// on. It returns the most urgent group only, and is called again once that is rendered.
func (c *Change) unitsToRenderNext() []*render.Unit {
	units := slices.Concat(c.Units.Head, c.Units.Base)
	if changed := pendingUnits(units, mustBeCompared); len(changed) > 0 {
		return changed
	}
	changedContext := func(u *target.Unit) bool { return unitOrDeliveryChanges(u) && u.Content != 0 } // not selected, but has relevant kinds
	if changed := pendingUnits(units, changedContext); len(changed) > 0 {
		return changed
	}
	// A postponed unit's source is not downloaded yet.
	if postponed := pendingUnits(units, func(u *target.Unit) bool { return u.Postponed() }); len(postponed) > 0 && c.mayReachOtherRepositories(units) {
		return postponed
	}
	// Any unit may install a controller, whose version decides whether an upgrade finishes, and whether
	// a pin (a pool's own Kubernetes version) is honored.
	if slices.ContainsFunc(c.outcomes, dependsOnControllerVersion) {
		if rest := c.possibleControllerUnits(units); len(rest) > 0 {
			return rest
		}
	}
	return c.unchangedUnitsToRender(units)
}

// possibleControllerUnits lists the pending units that may install a controller. A new Kubernetes minor
// is a frequent change, so for that alone, units whose text names no machine API are skipped.
func (c *Change) possibleControllerUnits(units []*target.Unit) []*render.Unit {
	candidates := pendingUnits(units, func(*target.Unit) bool { return true })
	needsAll := slices.ContainsFunc(c.outcomes, changesPinnedCluster) || slices.ContainsFunc(c.outcomes, needsControlPlaneRelease)
	if !needsAll && shortcut.Allowed() {
		candidates = c.withoutUnrelated(candidates)
	}
	return c.withoutAddOns(candidates)
}

func pendingUnits(units []*target.Unit, wanted func(*target.Unit) bool) []*render.Unit {
	return lists.FilterMap(units, func(u *target.Unit) (*render.Unit, bool) { return u.Unit, u.Pending && wanted(u) })
}

// mustBeCompared reports whether a unit is selected by the user and differs, or is already rendered on the
// other side, where its objects would otherwise look deleted or new.
func mustBeCompared(u *target.Unit) bool {
	if u.OtherSide != nil && !u.OtherSide.Pending {
		return true
	}
	return u.SelectedOnEitherSide() && unitOrDeliveryChanges(u)
}

// embedsManifests reports whether an object contains other manifests, whose users may be in any unit.
func embedsManifests(o *apply.Outcome) bool {
	return slices.ContainsFunc(o.Desired, kinds.EmbedsMachineManifest) || slices.ContainsFunc(o.Old, kinds.EmbedsMachineManifest)
}

// controllerChanges returns the outcomes that may change a running controller: those of its installer, and
// those of the ConfigMaps from which it takes variables.
func controllerChanges(outcomes []*apply.Outcome) []*apply.Outcome {
	holdsSettings := map[model.Reference]bool{}
	for _, o := range outcomes {
		for _, object := range o.Desired {
			if in := install.Of(object); in != nil {
				for _, ref := range in.ConfigMapReferences() {
					holdsSettings[ref] = true
				}
			}
		}
	}

	return lists.Filter(outcomes, func(o *apply.Outcome) bool {
		if holdsSettings[o.Reference] {
			return o.Changes() && !slices.EqualFunc(o.Desired, o.Old, manifest.Equal)
		}
		return changesController(o)
	})
}

// changesController reports whether a running controller may change, which can reach every pool. A Job
// or ConfigMap that installs one can also do so by being created or deleted.
func changesController(o *apply.Outcome) bool {
	if o.GroupKind != install.JobKind && o.GroupKind != manifest.ConfigMap {
		return o.Action == apply.Update && slices.ContainsFunc(o.Desired, install.InstallsController)
	}
	if !o.Changes() || !slices.ContainsFunc(slices.Concat(o.Desired, o.Old), install.InstallsController) {
		return false
	}
	return !slices.EqualFunc(o.Desired, o.Old, manifest.Equal)
}

func dependsOnControllerVersion(o *apply.Outcome) bool {
	return changesPinnedCluster(o) || needsControlPlaneRelease(o) || changesMinor(o)
}

// changesMinor reports whether a pool gets a minor of Kubernetes that Cluster API may not support.
func changesMinor(o *apply.Outcome) bool {
	if len(o.Old) == 0 || len(o.Desired) == 0 {
		return false
	}
	return o.Changes() && install.ChangesMinor(o.Old[0], o.Desired[0])
}

func changesPinnedCluster(o *apply.Outcome) bool {
	return o.Changes() && slices.ContainsFunc(o.Desired, install.HasPins)
}

// needsControlPlaneRelease reports whether a control plane gets a version that not every
// release of its provider can roll out.
func needsControlPlaneRelease(o *apply.Outcome) bool {
	if !o.Changes() || !slices.ContainsFunc(o.Desired, install.NeedsControlPlaneRelease) {
		return false
	}
	return len(o.Old) == 0 || !install.SameControlPlaneVersion(o.Old[0], o.Desired[0])
}

// unitOrDeliveryChanges reports whether a unit, its Flux or Argo CD object (Definition) or that of an
// ancestor differs between base and head.
func unitOrDeliveryChanges(u *target.Unit) bool {
	switch {
	case u.Changed(), !u.DeletionRisk.IsZero():
		return true
	case u.ManagementClusterPath != u.OtherSide.ManagementClusterPath: // it moves to another folder
		return true
	case u.PossibleInputsDigest != u.OtherSide.PossibleInputsDigest: // the digest of files that it probably does not read, such as a README
		return true
	}
	for ; u != nil && u.Definition != nil; u = u.ParentUnit {
		switch {
		case u.OtherSide == nil, !manifest.Equal(u.Definition.Object, u.OtherSide.Definition.Object):
			return true
		case u.ParentUnit != nil && u.ParentUnit.OtherSide != u.OtherSide.ParentUnit:
			return true
		}
	}
	return false
}
