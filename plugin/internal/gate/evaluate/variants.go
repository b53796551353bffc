package evaluate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/chart"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// A chart that no unit installs is also rendered with the files that look like its values. Such a
// variant accounts for an edit of its file only if it shows all of that edit.

// showsEdit reports whether a unit of the head is such a variant.
func showsEdit(u *target.Unit) bool {
	now := render.VariantOf(u.Unit)
	if now == nil || u.Peer == nil {
		return false
	}
	before := render.VariantOf(u.Peer.Unit)
	if before == nil {
		return false
	}

	for _, side := range []*target.Unit{u, u.Peer} {
		if !side.Rendered() || !target.HoldsPools(side.Unit, target.OwnsMachines) {
			return false
		}
	}
	// A value that the chart starts or stops reading shows on one side only.
	return !slices.ContainsFunc(now.Unevaluated, func(value string) bool { return slices.Contains(before.Unevaluated, value) })
}

func isVariantWith(u *target.Unit, valuesFile string) bool {
	v := render.VariantOf(u.Unit)
	return v != nil && v.File == valuesFile
}

// evaluatedByVariant reports whether a variant of a chart of either side shows the edit of a values file.
func (f *gapFinder) evaluatedByVariant(of *target.Unit, file string) bool {
	for _, u := range f.Units.Head {
		if !isVariantWith(u, file) || !showsEdit(u) {
			continue
		}
		if u.File == of.File || u.Peer.File == of.File {
			return true
		}
	}
	return false
}

// chartDigests is for approval.Matcher.ChartDigests. To approve an edit that a chart does not show
// with its defaults is to approve what the edit does with the user's values, which variants show.
// That does not extend to the pools of the defaults, which have always needed their own approval.
func chartDigests(of *pipeline.Scope, digests *unitDigests, pool model.Reference) []string {
	variant := variantDelivering(of, pool)
	if variant == nil {
		return nil
	}
	defaults := digests.find(of.Folder, variant.Chart).unit
	if defaults == nil || defaults.Peer == nil {
		return nil
	}

	gaps := lists.Filter(defaults.Gaps, func(gap render.Gap) bool { return !hasGap(defaults.Peer, gap) })
	digestOf := func(gap render.Gap) string { return approvalDigest(defaults, gap) }
	if !variant.Edited {
		return append(lists.Map(gaps, digestOf), baseApprovalDigest(defaults.Peer))
	}

	// The approval must hold the edit of the values too.
	gaps = lists.Filter(gaps, func(gap render.Gap) bool { return gap.Reason == chart.UnusedValues })
	if !slices.ContainsFunc(gaps, func(gap render.Gap) bool { return gap.File == variant.File }) {
		return nil
	}
	return lists.Map(gaps, digestOf)
}

// digestsWithoutVariants is for the gap under which a chart is approved: the first that blocks.
// Without variants, that may have been an earlier one, for which a variant now accounts.
func digestsWithoutVariants(g Gap) []string {
	head := g.Unit
	if g.InBase {
		head = g.Unit.Peer
	}
	isChart := head != nil && head.Kind == string(discover.Chart)
	if !isChart || len(g.classes) > 0 {
		return nil
	}

	var digests []string
	for _, gap := range head.Gaps {
		if gap.Equal(g.Gap) {
			break
		}
		variantsMayShow := gap.Reason == chart.UnusedValues || gap.Reason == chart.Unexercised
		if variantsMayShow && !hasGap(head.Peer, gap) {
			digests = append(digests, approvalDigest(head, gap))
		}
	}
	return digests
}

// variantDelivering is nil unless a variant has the object.
func variantDelivering(of *pipeline.Scope, ref model.Reference) *render.Variant {
	o := of.Outcome(ref)
	if o == nil {
		return nil
	}
	members := slices.Concat(o.Head, o.Base)
	if len(members) == 0 {
		return nil
	}
	return render.VariantOf(members[0].Unit.Unit)
}
