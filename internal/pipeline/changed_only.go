package pipeline

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// unchangedUnitsToRender lists the unchanged charts, Kustomizations and other units that --changed-only
// must render after the changed ones. That depends on what the change turned out to edit:
//
//	a Deployment                         None.
//	a Cluster                            Those that may have its ClusterClass, templates or Secrets, but
//	                                     usually not those with other Clusters.
//	a ClusterClass                       Those with Clusters too.
//	something that cannot be rendered    All that may concern machines.
//
// Until a unit is rendered, it is pending, and its Content tells which categories of objects its text mentions.
func (c *Change) unchangedUnitsToRender(units []*target.Unit) []*render.Unit {
	if c.hasUnclearEffect(units) {
		// Only add-ons that an earlier run has shown to be irrelevant can be skipped.
		return c.withoutUnusedAddOns(pendingUnits(units, mayConcernMachines))
	}

	readByUnits := sourcesAndValuesOfUnits(units)
	farReaching := lists.Filter(c.outcomes, func(o *apply.Outcome) bool {
		return o.Changes() && mayAffectUnchangedUnits(o, readByUnits) || apply.IsNewlyForced(o)
	})
	if len(farReaching) == 0 {
		return nil
	}

	if updatesOnlyClustersAndValues(farReaching, readByUnits) && !c.needsOtherClusters(units) {
		edited := lists.FilterMap(farReaching, func(o *apply.Outcome) (model.Reference, bool) { return o.Reference, o.GroupKind == model.ClusterKind })
		// An unchanged unit may define an edited Cluster a second time. Its two revisions have the same text.
		mayRedefine := map[*target.Unit]bool{}
		for _, u := range c.Units.Head {
			if u.Pending && hasOnlyClusters(u) && u.MayName(edited) {
				mayRedefine[u] = true
			}
		}
		units = lists.Filter(units, func(u *target.Unit) bool { return !hasOnlyClusters(u) || mayRedefine[u] || mayRedefine[u.OtherSide] })
	}
	return c.selectContextUnits(pendingUnits(units, mayConcernMachines), farReaching)
}

// possibleUsersOfSkippedObjects lists the units with pools, if a changed unit outputs an object of an unknown
// kind. The parser drops a Server of example.com, and only a pool's infrastructureRef shows that it matters.
func (c *Change) possibleUsersOfSkippedObjects(units []*target.Unit) []*render.Unit {
	mayEditPart := func(u *target.Unit) bool {
		return slices.ContainsFunc(u.SkippedKinds(), manifest.MayBePartOfPool) && unitOrDeliveryChanges(u)
	}
	if !slices.ContainsFunc(units, mayEditPart) {
		return nil
	}
	candidates := pendingUnits(units, func(u *target.Unit) bool { return u.Content.Has(machineContent) || u.Remote() })
	return c.withoutUnusedAddOns(c.withoutUnrelatedByText(candidates))
}

func mayConcernMachines(u *target.Unit) bool {
	return u.SelectedOnEitherSide() || mentionsRelevantKinds(u)
}

// hasUnclearEffect reports whether the change may do more than the objects rendered so far show.
func (c *Change) hasUnclearEffect(units []*target.Unit) bool {
	canNoLongerSync := func(u *target.Unit) bool { return len(target.NewStops(u)) > 0 }
	return !c.accountsForEveryFile(units) ||
		slices.ContainsFunc(units, changesUnrenderedPart) ||
		slices.ContainsFunc(c.Units.Head, canNoLongerSync)
}

// sourcesAndValuesOfUnits has the objects that units name in sourceRef, valuesFrom and the like.
func sourcesAndValuesOfUnits(units []*target.Unit) map[model.Reference]bool {
	read := map[model.Reference]bool{}
	for _, u := range units {
		for _, ref := range u.LookedUpObjects {
			read[ref] = true
		}
	}
	return read
}

// changesUnrenderedPart reports whether a part changes that cannot be rendered, such as a remote chart.
// Whether that passes depends on what the pools of all other units refer to.
func changesUnrenderedPart(u *target.Unit) bool {
	for _, gap := range u.Gaps {
		if u.OtherSide != nil && render.KeepsGap(u.OtherSide.Unit, u.Unit, gap) { // The gap is unchanged.
			continue
		}
		// --ignore and --unrelated excuse a part, unless it is known to contain or patch objects.
		isExcused := gap.Excluded && len(u.ObjectsAtStake(gap)) == 0 && len(render.PossibleObjects(gap)) == 0
		if !isExcused && !gap.IsUntracedAddOn() { // possibleUsersOfAddOns needs fewer units
			return true
		}
	}
	return false
}

// mayAffectUnchangedUnits reports whether a changed object may matter to a unit that is not rendered yet.
func mayAffectUnchangedUnits(o *apply.Outcome, readByUnits map[model.Reference]bool) bool {
	switch gk := o.GroupKind; {
	case embedsManifests(o):
		return true
	case slices.Contains(commonUnitKinds, gk):
		return false // an edited HelmRelease, for example, is a changed unit itself
	case gk.Group == wellknown.FluxSourceGroup:
		return !readByUnits[o.Reference] // If its users are known, they are changed units already.
	case manifest.ContentOf(gk).Has(relevantContent), manifest.IsNamespace(gk), gk == model.CRDKind:
		return true // Any unit may use a template, a ConfigMap, a Namespace or a CRD.
	case !render.BuiltInGroup(o.Group):
		return true // Nothing shows who uses a custom resource.
	}
	// A Deployment or the like matters only if it installs a controller, whose upgrade may roll any pool.
	return slices.ContainsFunc(slices.Concat(o.Desired, o.Old), install.InstallsController)
}

func updatesOnlyClustersAndValues(changes []*apply.Outcome, readByUnits map[model.Reference]bool) bool {
	for _, o := range changes {
		updatesCluster := o.GroupKind == model.ClusterKind && o.Action == apply.Update
		isValues := manifest.ContentOf(o.GroupKind) == manifest.ConfigMapsAndSecrets && readByUnits[o.Reference]
		isClusterOrValues := updatesCluster || isValues
		if !isClusterOrValues || embedsManifests(o) {
			return false
		}
	}
	return true
}

// needsOtherClusters reports whether even the update of one Cluster needs the others to be rendered.
func (c *Change) needsOtherClusters(units []*target.Unit) bool {
	if c.hasHyperShiftObjects() {
		return true // a NodePool may refer to the ConfigMaps and Secrets beside them
	}

	// Two folders count as separate management clusters if they define a Cluster of the same name. To see
	// that, the Clusters of both must be rendered.
	foldersAndDestinations := lists.Distinct(lists.FilterMap(units, func(u *target.Unit) (string, bool) {
		return u.ManagementClusterPath + u.Destination, u.Content.Has(manifest.Clusters)
	}))
	if len(foldersAndDestinations) > 1 {
		return true
	}

	// Other Clusters may compete for the same bare-metal hosts or IP addresses.
	hasUnrenderedClusters := len(pendingUnits(units, hasOnlyClusters)) > 0
	return hasUnrenderedClusters && c.prerequisites().sharesHostsOrAddresses
}

func (c *Change) hasHyperShiftObjects() bool {
	return slices.ContainsFunc(c.outcomes, func(o *apply.Outcome) bool { return o.Group == wellknown.HyperShiftGroup })
}

// hasOnlyClusters reports whether a unit has Clusters and, apart from them, at most ConfigMaps and
// Secrets.
func hasOnlyClusters(u *target.Unit) bool {
	return u.Content&^manifest.ConfigMapsAndSecrets == manifest.Clusters
}
