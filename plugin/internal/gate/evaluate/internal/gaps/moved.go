package gaps

import (
	"path"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
)

// The removal of a file that was never rendered, such as an unused values file of the chart shop, may
// affect machines. A move without an edit does not. This file tells the two apart:
//
//	shop/values-prod.yaml -> shop/values-live.yaml  moved
//	shop/values-prod.yaml -> envs/prod.yaml         moved: it can still be values for shop
//	shop/values-prod.yaml -> blog/values-prod.yaml  lost: shop remains, and blog is another chart
//	shop/                 -> charts/shop/           moved with its unit
//
// The File of a chart's unit is its Chart.yaml, and its Gaps name the files that were not rendered.

// movedWithUnit reports whether a gap of the base reappears unchanged in a new unit of the head.
// If the old chart remains, a copy of the file in another chart does not count.
func (f *finder) movedWithUnit(old *target.Unit, gap render.Gap) bool {
	oldChartRemains := f.chartRemains(old)
	for _, u := range f.change.Units.Head {
		isInAnotherChart := oldChartRemains && u.File != old.File
		if u.IsAdded() && u.HasEqualGap(gap) && !isInAnotherChart {
			return true
		}
	}
	return false
}

// isEditedOrRemoved reports whether a file of a base unit is edited or removed, and not just moved.
func (f *finder) isEditedOrRemoved(old *target.Unit, name string) bool {
	if !f.fileMayDiffer(name) {
		return false
	}
	copies := f.copiesOfRemoved()[name] // new files with the same content
	isMoved := len(copies) > 0
	if f.chartRemains(old) {
		isMoved = slices.ContainsFunc(copies, func(file string) bool { return f.belongsToChart(old, file) })
	}
	return !isMoved
}

// chartRemains reports whether the head has a chart of the base in the same place.
func (f *finder) chartRemains(old *target.Unit) bool {
	if old.Kind != string(discover.Chart) {
		return false
	}
	return old.InBothRevisions() || slices.ContainsFunc(f.change.Units.Head, func(u *target.Unit) bool { return u.File == old.File })
}

// belongsToChart reports whether a new file is inside the chart of old, or is a values file for it outside
// of all charts.
func (f *finder) belongsToChart(old *target.Unit, file string) bool {
	current := old
	if old.InBothRevisions() {
		current = old.HeadVersion()
	}
	if revision.Within(file, path.Dir(current.File)) {
		return true
	}
	for _, u := range f.change.Units.Head {
		if u.Kind == string(discover.Chart) && revision.Within(file, path.Dir(u.File)) {
			return false
		}
	}
	// The chart has a gap for each unused file that looks like its values.
	return slices.ContainsFunc(current.Gaps, func(gap render.Gap) bool { return gap.File == file })
}
