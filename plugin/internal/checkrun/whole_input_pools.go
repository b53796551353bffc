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

// maySkipPools reports whether the input may have pools that --changed-only left out. It is asked if the report
// is empty: that is fine if all pools are unchanged, but not if the user has named a folder without any. If the
// first comparison shows no sign of pools, the unchanged Kustomizations and HelmReleases are rendered too.
func (in *wholeInput) maySkipPools() bool {
	if in.first.change.MaySkipPools() {
		return true
	}
	if in.compareAllOffline == nil {
		return false
	}

	all, err := in.compareAllOffline()
	if err != nil {
		return false
	}
	return slices.ContainsFunc(all.Units.Head, hasUnfetchedSource) || slices.ContainsFunc(reportedObjects(all), kinds.MachineRelated)
}

// isKnownToHavePools needs more evidence than maySkipPools, for when the wrong folder is already suspected. A
// remote source that was not fetched counts only if downloads are allowed, since a full run would then render it.
func (in *wholeInput) isKnownToHavePools(mayDownload bool) bool {
	if changeHasPools(in.first.change) {
		return true
	}
	if in.compareAllOffline == nil {
		return false
	}

	all, err := in.compareAllOffline()
	if err != nil {
		return true // an unchanged unit fails to render, and may have pools
	}
	return changeHasPools(all) || mayDownload && slices.ContainsFunc(all.Units.Head, hasUnfetchedSource)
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
