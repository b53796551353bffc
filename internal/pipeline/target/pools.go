package target

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// This file answers whether a Kustomization, HelmRelease or other unit has pools:
//
//	HoldsPools       its rendered output has some
//	MayHidePools     a part that was not rendered, such as a remote chart, may have some
//	MayDeliverPools  either of those, for the unit or one that it defines

// PoolTest selects the objects that count as pools for a caller. It is OwnsMachines, or the wider
// kinds.Set.ShapesMachines.
type PoolTest func(*model.Object) bool

// OwnsMachines selects the objects whose deletion deletes machines.
func OwnsMachines(o *model.Object) bool { return kinds.OwnsMachines(o.GroupKind()) }

// HoldsPools reports whether the output of a unit has a pool.
func HoldsPools(u *render.Unit, isPool PoolTest) bool {
	return slices.ContainsFunc(u.Objects, func(o *render.Object) bool { return isPool(o.Object) })
}

// MayHidePools reports whether a part of a unit that could not be rendered may contain pools.
func MayHidePools(u *render.Unit) bool {
	return slices.ContainsFunc(u.Gaps, func(gap render.Gap) bool { return GapMayHavePools(u, gap) })
}

// GapMayHavePools is MayHidePools for one gap.
func GapMayHavePools(u *render.Unit, gap render.Gap) bool {
	if gap.Excluded {
		return false // by --ignore or --unrelated
	}
	switch gap.Extent {
	case render.OnlyListed, render.NothingApplied:
		return false // it has only known objects, such as ConfigMaps, or reaches no cluster
	case render.OnlyFields:
		// The fields of generated Applications decide what those deploy.
		outputIsUsable := gap.LeavesOutputUsable()
		return !outputIsUsable || u.Kind == manifest.ApplicationSet.Kind
	case render.AnyObjects:
	}
	return true
}

// MayDeliverPools reports whether a unit, or one below it, holds or may hide a pool.
func MayDeliverPools(u *Unit, isPool PoolTest) bool {
	switch {
	case u.Pending: // not rendered yet: go by its text, unless an earlier run found it to be a mere add-on
		return !u.IsAddOn() && u.Content.Has(manifest.Clusters|manifest.Machines)
	case HoldsPools(u.Unit, isPool), MayHidePools(u.Unit):
		return true
	}
	return slices.ContainsFunc(u.Children, func(child *Unit) bool { return MayDeliverPools(child, isPool) })
}

// IsFullyExcluded reports whether --ignore or --unrelated applies to a unit and to all units below it.
func IsFullyExcluded(u *Unit) bool {
	for _, child := range u.Children {
		if !IsFullyExcluded(child) {
			return false
		}
	}
	return u.Excluded
}

// IsClusterctlTemplate reports whether no controller delivers an object, and it is named after the
// variable that clusterctl sets for a new cluster.
func IsClusterctlTemplate(u *Unit, o *render.Object) bool {
	if u.Definition != nil || !kinds.DescribesMachines(o.GroupKind()) {
		return false
	}
	return slices.ContainsFunc(o.Placeholders, func(p model.Placeholder) bool { return p.Name == "CLUSTER_NAME" && p.Use == model.ReplacedByName })
}

// ClusterctlTemplates lists the files of the unit's objects for which IsClusterctlTemplate is true.
func ClusterctlTemplates(u *Unit) []string {
	var files []string
	for _, o := range u.Objects {
		if IsClusterctlTemplate(u, o) && o.Origin.File != "" {
			files = append(files, o.Files()...)
		}
	}
	return files
}
