package pipeline

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// With --changed-only, unchanged units (charts, Kustomizations and the like) stay pending, that is
// unrendered, if the change cannot affect them. This file decides that. A unit's Content is a bit set of
// the kinds that its text mentions, which is known before rendering.

// unchangedUnitsToRender lists the units to render next, once the changed ones are rendered. If the
// effect of the change is unclear, those are all that may matter, except for add-on charts that nothing
// refers to.
func (c *Change) unchangedUnitsToRender(units []*target.Unit) []*render.Unit {
	mayMatter := func(u *target.Unit) bool { return u.SelectedOnEitherSide() || u.Content != 0 }
	if !c.accountsForEveryFile(units) || slices.ContainsFunc(units, hasChangedGap) {
		return c.withoutAddOns(pendingUnits(units, mayMatter))
	}
	if slices.ContainsFunc(c.Units.Head, func(u *target.Unit) bool { return len(target.NewStops(u)) > 0 }) {
		return c.withoutAddOns(pendingUnits(units, mayMatter)) // a unit can no longer sync, which may involve a pending one
	}

	readByUnits := map[model.Reference]bool{}
	for _, ref := range lists.FlatMap(units, func(u *target.Unit) []model.Reference { return u.LookedUpObjects }) {
		readByUnits[ref] = true
	}
	affectingOtherUnits := lists.Filter(c.outcomes, func(o *apply.Outcome) bool { return o.Changes() && !affectsNoUnchangedUnit(o, readByUnits) })
	switch {
	case len(affectingOtherUnits) == 0:
		return nil
	case c.updatesOnlyClusters(affectingOtherUnits, units, readByUnits) && !c.competesWithPendingClusters(units):
		return c.selectContextUnits(pendingUnits(units, func(u *target.Unit) bool { return mayMatter(u) && !hasOnlyClusters(u) }), affectingOtherUnits)
	}
	return c.selectContextUnits(pendingUnits(units, mayMatter), affectingOtherUnits)
}

// accountsForEveryFile reports whether each changed file is documentation, the input of a unit, or a
// workload outside of all units. Any other file may belong to a unit that turns out not to render, or
// that a remote chart defines.
func (c *Change) accountsForEveryFile(units []*target.Unit) bool {
	isUnitInput := map[string]bool{}
	for _, u := range units {
		if u.NotApplied || u.Kind == string(discover.Chart) { // an undelivered chart may belong to a pending unit
			continue
		}
		for _, name := range lists.Filter(u.InputFiles, c.fileChanged) {
			isUnitInput[name] = true
		}
	}
	for name, file := range c.Files {
		mayOwn := func(u *target.Unit) bool { return u.Pending && u.MayOwn(file.name) }
		switch {
		case !render.MayRead(file.name) && !file.HasObjects() && !file.changesValueKeys(): // documentation
		case isUnitInput[name] && !file.hasCustomKinds(): // rendering its unit shows the effect
		case !isUnitInput[name] && file.affectsNoOtherUnit() && !slices.ContainsFunc(units, mayOwn): // a workload
		default:
			return false
		}
	}
	return true
}

// changesValueKeys reports whether the file may contain Helm values that change. The chart of any unit
// may read them.
func (f ChangedFile) changesValueKeys() bool {
	before, after := f.ChangedKeys()
	return len(before)+len(after) > 0
}

// hasCustomKinds reports whether a file has custom resources or CRD defaults, which the parser may have
// dropped. A Crossplane Composition in a pending unit may turn them into machines.
func (f ChangedFile) hasCustomKinds() bool {
	before, after := f.Texts()
	text := slices.Concat(before, []byte("\n"), after)
	if hasSchemaDefaults(text) {
		return true
	}
	for _, match := range apiVersionLine.FindAllSubmatch(text, -1) {
		group := model.GroupOf(string(match[1]))
		if !isBuiltIn(group) && !kinds.IsMachineAPIGroup(group) && group != wellknown.FluxSourceGroup && !isUnitGroup(group) {
			return true
		}
	}
	return false
}

func isBuiltIn(group string) bool {
	return !strings.Contains(group, ".") || strings.HasSuffix(group, ".k8s.io")
}

func isUnitGroup(group string) bool {
	return slices.ContainsFunc(commonUnitKinds, func(gk model.GroupKind) bool { return gk.Group == group })
}

// hasChangedGap reports whether a gap (a part that could not be rendered) changes. Whether that passes
// depends on what the pools of all other units refer to.
func hasChangedGap(u *target.Unit) bool {
	for _, gap := range u.Gaps {
		if u.OtherSide != nil && slices.ContainsFunc(u.OtherSide.Gaps, gap.Equal) {
			continue
		}
		if !gap.Excluded || len(u.ObjectsAtStake(gap)) > 0 {
			return true
		}
	}
	return false
}

// affectsNoUnchangedUnit reports whether a changed object needs no further rendering. That is so for
// workloads, and for the definitions and sources of units, since their change already marks those units
// as changed.
func affectsNoUnchangedUnit(o *apply.Outcome, readByUnits map[model.Reference]bool) bool {
	switch gk := o.GroupKind; {
	case embedsManifests(o):
		return false
	case slices.Contains(commonUnitKinds, gk):
		return true
	case gk.Group == wellknown.FluxSourceGroup:
		return readByUnits[o.Reference]
	case manifest.ContentOf(gk) != 0, manifest.IsNamespace(gk), gk == manifest.CRD:
		return false
	}
	return render.BuiltInGroup(o.Group) && !slices.ContainsFunc(slices.Concat(o.Desired, o.Old), install.InstallsController)
}

// updatesOnlyClusters reports whether the changes only update Clusters and the values of units. Other
// Clusters need not be rendered then.
func (c *Change) updatesOnlyClusters(affectingOtherUnits []*apply.Outcome, units []*target.Unit, readByUnits map[model.Reference]bool) bool {
	for _, o := range affectingOtherUnits {
		updatesCluster := o.GroupKind == manifest.Cluster && o.Action == apply.Update
		isValues := manifest.ContentOf(o.GroupKind) == manifest.Values && readByUnits[o.Reference]
		if embedsManifests(o) || !updatesCluster && !isValues {
			return false
		}
	}
	if slices.ContainsFunc(c.outcomes, func(o *apply.Outcome) bool { return o.Group == wellknown.HyperShiftGroup }) {
		return false
	}
	// If Clusters are delivered from several folders or to several destinations, all must be rendered:
	// only a repeated Cluster name shows that two folders are separate management clusters.
	homes := lists.Distinct(lists.FilterMap(units, func(u *target.Unit) (string, bool) {
		return u.ManagementClusterPath + u.Destination, u.Content.Has(manifest.Clusters)
	}))
	return len(homes) < 2
}

// competesWithPendingClusters reports whether a changed pool may share hosts or IP addresses with a
// Cluster that is not rendered.
func (c *Change) competesWithPendingClusters(units []*target.Unit) bool {
	return len(pendingUnits(units, hasOnlyClusters)) > 0 && c.prerequisites().sharedWithOtherClusters
}

// hasOnlyClusters reports whether a unit has Clusters and, apart from them, at most ConfigMaps and
// Secrets.
func hasOnlyClusters(u *target.Unit) bool {
	return u.Content&^manifest.Values == manifest.Clusters
}
