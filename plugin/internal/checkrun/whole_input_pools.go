package checkrun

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

// With --changed-only, a report can be empty for two reasons. All pools may be unchanged, which is fine. Or
// the user has named a folder without pools, and the gate protects nothing. To tell these apart, this file
// looks for pools in the comparison that was already made (first), and then in one of all units.

// maySkipPools reports whether the input shows any sign of pools that --changed-only left out.
func (in *wholeInput) maySkipPools() bool {
	if in.reported.change.MaySkipPools() {
		return true
	}
	if !in.canCompareAllUnits() {
		return false
	}

	all, err := in.compareAllOffline()
	if err != nil {
		return false
	}
	return slices.ContainsFunc(all.Units.Head, hasUnfetchedSource) || slices.ContainsFunc(reportedObjects(all), kinds.MachineRelated)
}

func (in *wholeInput) canCompareAllUnits() bool { return in.compareAllOffline != nil }

// isKnownToHavePools is asked if the change edits files outside of the named folder, which suggests that it is
// the wrong one. A remote source that was not fetched then counts only if a full run could download it.
func (in *wholeInput) isKnownToHavePools(mayDownload bool) bool {
	if changeHasPools(in.reported.change) {
		return true
	}
	if !in.canCompareAllUnits() {
		return false
	}

	all, err := in.compareAllOffline()
	if err != nil {
		return true // an unchanged unit fails to render, and may have pools
	}
	if changeHasPools(all) {
		return true
	}
	return mayDownload && slices.ContainsFunc(all.Units.Head, hasUnfetchedSource)
}

// changeHasPools reports whether the paths that the user selected have Clusters or pools, judging by their
// source files or by the rendered objects.
func changeHasPools(change *pipeline.Change) bool {
	for _, u := range change.Units.Head {
		if u.Content == render.AnyContent {
			continue // its content is unknown, as for a remote chart, so only its rendered objects count
		}
		if u.Selected && u.Content.Has(manifest.Clusters|manifest.Machines) {
			return true
		}
	}
	return slices.ContainsFunc(reportedObjects(change), kinds.MachineRelated)
}

// hasUnfetchedSource reports whether a selected unit (such as a Kustomization) needs a remote base or
// submodule that is not available.
func hasUnfetchedSource(u *target.Unit) bool {
	return u.Selected && slices.ContainsFunc(u.Gaps, func(g render.Gap) bool { return g.Cause == render.Unavailable })
}

// reportedObjects returns the proposed objects that the report covers, in all management clusters
// (Scopes).
func reportedObjects(change *pipeline.Change) []*model.Object {
	return lists.FlatMap(change.Scopes, func(s *pipeline.Scope) []*model.Object { return lists.Filter(s.Desired.All(), s.Reports) })
}
