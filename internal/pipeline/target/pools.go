package target

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// This file answers whether a unit has pools. The three answers differ on purpose:
//
//	HoldsPools       its output has some
//	MayHidePools     a part that was not rendered may have some
//	MayDeliverPools  either of those, for the unit or one below it
//
// Unit.ShowsPools comes before them: it decides whether --unrelated holds.

// PoolTest selects the objects that count as pools for a caller.
type PoolTest func(*model.Object) bool

// OwnsMachines selects the objects whose deletion deletes machines.
func OwnsMachines(o *model.Object) bool { return kinds.OwnsMachines(o.GroupKind()) }

// ShapesMachines also selects templates, embedded pools and the kinds of the setting machineKinds.
func ShapesMachines(machineKinds []kinds.Link) PoolTest {
	return func(o *model.Object) bool { return kinds.ShapesMachines(o, machineKinds) }
}

// HoldsPools reports whether the output of a unit has a pool.
func HoldsPools(u *render.Unit, isPool PoolTest) bool {
	return slices.ContainsFunc(u.Objects, func(o *render.Object) bool { return isPool(o.Object) })
}

// MayHidePools reports whether a gap (a part that could not be rendered) of a unit may contain pools.
func MayHidePools(u *render.Unit) bool {
	for _, gap := range u.Gaps {
		switch {
		case gap.Excluded, gap.Extent == render.OnlyListed, gap.Extent == render.NothingApplied: // it cannot
		case gap.Cause != render.MattersIfChanged, gap.Extent == render.AnyObjects, u.Kind == manifest.ApplicationSet.Kind:
			return true
		}
	}
	return false
}

// MayDeliverPools reports whether a unit, or one below it, holds or may hide a pool.
func MayDeliverPools(u *Unit, isPool PoolTest) bool {
	switch {
	case u.Pending:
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
