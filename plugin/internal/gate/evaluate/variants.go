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

// A chart that no unit installs is also rendered with each file that looks like its values. Such a
// rendering is a variant. It accounts for an edit of its file only if it shows all of that edit.

// variantShowsEdit reports whether a unit of the head is a variant whose output shows the whole edit.
func variantShowsEdit(u *target.Unit) bool {
	headVariant := render.VariantOf(u.Unit)
	if headVariant == nil || u.Peer == nil {
		return false
	}
	baseVariant := render.VariantOf(u.Peer.Unit)
	if baseVariant == nil {
		return false
	}

	for _, side := range []*target.Unit{u, u.Peer} {
		if !side.Rendered() || !target.HoldsPools(side.Unit, target.OwnsMachines) {
			return false
		}
	}
	// The edit is hidden if both sides have a value that the chart does not evaluate. One that is
	// unevaluated on one side only is one that the chart starts or stops reading.
	return !slices.ContainsFunc(headVariant.Unevaluated, func(value string) bool { return slices.Contains(baseVariant.Unevaluated, value) })
}

func isVariantWith(u *target.Unit, valuesFile string) bool {
	v := render.VariantOf(u.Unit)
	return v != nil && v.File == valuesFile
}

// evaluatedByVariant reports whether a variant of a chart of either side shows the edit of a values file.
func (f *gapFinder) evaluatedByVariant(chartUnit *target.Unit, file string) bool {
	for _, u := range f.Units.Head {
		if !isVariantWith(u, file) || !variantShowsEdit(u) {
			continue
		}
		if u.File == chartUnit.File || u.Peer.File == chartUnit.File {
			return true
		}
	}
	return false
}

// chartDigests returns the digests under which the approval of a chart covers a pool of one of its
// variants. For example, approving a template that the chart's defaults do not render also approves the
// pools that it renders with a values file. Pools that the defaults render need their own approval.
func chartDigests(targetScope *pipeline.Scope, digests *unitDigests, pool model.Reference) []string {
	variant := variantDelivering(targetScope, pool)
	if variant == nil {
		return nil
	}
	withDefaults := digests.find(targetScope.Folder, variant.Chart).unit
	if withDefaults == nil || withDefaults.Peer == nil {
		return nil
	}

	gaps := lists.Filter(withDefaults.Gaps, func(gap render.Gap) bool { return !hasGap(withDefaults.Peer, gap) })
	digestOf := func(gap render.Gap) string { return gapApprovalDigest(withDefaults, gap) }
	if !variant.Edited {
		return append(lists.Map(gaps, digestOf), baseApprovalDigest(withDefaults.Peer))
	}

	// The approval must include the edit of the values too.
	gaps = lists.Filter(gaps, func(gap render.Gap) bool { return gap.Reason == chart.UnusedValues })
	if !slices.ContainsFunc(gaps, func(gap render.Gap) bool { return gap.File == variant.File }) {
		return nil
	}
	return lists.Map(gaps, digestOf)
}

// digestsWithoutVariants returns the digests under which releases without variants approved a chart. A
// chart is approved under its first blocking gap, which may then have been an earlier one than g.
func digestsWithoutVariants(g Gap) []string {
	head := g.Unit
	if g.InBase {
		head = g.Unit.Peer
	}
	isChart := head != nil && head.Kind == string(discover.Chart)
	if !isChart || len(g.classEdits) > 0 {
		return nil
	}

	var digests []string
	for _, gap := range head.Gaps {
		if gap.Equal(g.Gap) {
			break
		}
		variantsMayShow := gap.Reason == chart.UnusedValues || gap.Reason == chart.Unexercised
		if variantsMayShow && !hasGap(head.Peer, gap) {
			digests = append(digests, gapApprovalDigest(head, gap))
		}
	}
	return digests
}

// variantDelivering returns the variant that renders an object, or nil.
func variantDelivering(targetScope *pipeline.Scope, ref model.Reference) *render.Variant {
	o := targetScope.Outcome(ref)
	if o == nil {
		return nil
	}
	members := slices.Concat(o.Head, o.Base)
	if len(members) == 0 {
		return nil
	}
	return render.VariantOf(members[0].Unit.Unit)
}
