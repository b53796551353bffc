package evaluate

import (
	"path"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
)

// This file tells a move of something unrendered from its removal. A copy in another chart is no
// move while the old chart remains: that chart has lost the file.

// inNewUnit reports whether a gap moved along with its unit, which changed in another place.
func (f *gapFinder) inNewUnit(old *target.Unit, gap render.Gap) bool {
	remains := f.chartRemains(old)
	for _, u := range f.Units.Head {
		switch {
		case u.Peer != nil, !hasGap(u, gap):
		case !remains, u.File == old.File:
			return true
		}
	}
	return false
}

// contentLost is fileDiffers for a file of a unit of the base that did not just move.
func (f *gapFinder) contentLost(old *target.Unit, name string) bool {
	if !f.fileDiffers(name) {
		return false
	}
	copies := f.copies()[name]
	if !f.chartRemains(old) {
		return len(copies) == 0
	}
	return !slices.ContainsFunc(copies, func(file string) bool { return f.belongsTo(old, file) })
}

// chartRemains reports whether the head has a chart of the base in the same place.
func (f *gapFinder) chartRemains(old *target.Unit) bool {
	if old.Kind != string(discover.Chart) {
		return false
	}
	return old.Peer != nil || slices.ContainsFunc(f.Units.Head, func(u *target.Unit) bool { return u.File == old.File })
}

// belongsTo reports whether a new file is a part of a chart, or holds values for it outside of all charts.
func (f *gapFinder) belongsTo(old *target.Unit, file string) bool {
	now := old
	if old.Peer != nil {
		now = old.Peer
	}
	if revision.Within(file, path.Dir(now.File)) {
		return true
	}
	for _, u := range f.Units.Head {
		if u.Kind == string(discover.Chart) && revision.Within(file, path.Dir(u.File)) {
			return false
		}
	}
	return slices.ContainsFunc(now.Gaps, func(gap render.Gap) bool { return gap.File == file })
}
