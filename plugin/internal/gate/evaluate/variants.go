package evaluate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// A chart that no HelmRelease or Application installs is probably installed by a script. So it is
// rendered with its defaults, and again with each file that looks like its values:
//
//	shop/                   the chart's unit, with a gap of the kind UnusedValues for envs/prod.yaml
//	shop/ + envs/prod.yaml  a variant, which is a unit of its own
//
// If the variant's output shows an edit of envs/prod.yaml, its pools get verdicts, and the gap does not
// count. Earlier releases had no variants, and asked for an approval of the gap. This file also keeps
// those approvals valid.

// variantShowsEdit reports whether a unit of the head is a variant whose output shows the whole edit of
// its file.
func variantShowsEdit(u *target.Unit) bool {
	headVariant := u.Variant()
	if headVariant == nil || !inBothRevisions(u) {
		return false
	}
	baseVariant := u.OtherSide.Variant()
	if baseVariant == nil {
		return false
	}

	for _, side := range []*target.Unit{u, u.OtherSide} {
		if !side.Rendered() || !target.HoldsPools(side.Unit, target.OwnsMachines) {
			return false
		}
	}
	// The edit is hidden if both sides have a value that the chart does not evaluate. One that is
	// unevaluated on one side only is one that the chart starts or stops reading.
	return !slices.ContainsFunc(headVariant.Unevaluated, func(value string) bool { return slices.Contains(baseVariant.Unevaluated, value) })
}

func isVariantWith(u *target.Unit, valuesFile string) bool {
	v := u.Variant()
	return v != nil && v.File == valuesFile
}

// evaluatedByVariant reports whether a variant of a chart of either side shows the edit of a values file.
func (f *gapFinder) evaluatedByVariant(chartUnit *target.Unit, file string) bool {
	for _, u := range f.change.Units.Head {
		if !isVariantWith(u, file) || !variantShowsEdit(u) {
			continue
		}
		if u.File == chartUnit.File || u.OtherSide.File == chartUnit.File {
			return true
		}
	}
	return false
}

// chartDigestsCoveringPool lets an approval of a chart also approve a pool that only a variant renders,
// for example from a template that the defaults skip. It returns the digests that such an approval may
// have stored: one for each changed gap (unevaluated part) of the chart.
func chartDigestsCoveringPool(plan *pipeline.Scope, digests *unitDigests, pool model.Reference) []string {
	variant := variantDelivering(plan, pool)
	if variant == nil {
		return nil
	}
	withDefaults := digests.find(plan.Folder, variant.Chart).unit
	if withDefaults == nil || !inBothRevisions(withDefaults) {
		return nil
	}

	gaps := lists.Filter(withDefaults.Gaps, func(gap render.Gap) bool { return !hasEqualGap(withDefaults.OtherSide, gap) })
	digestOf := func(gap render.Gap) string { return gapApprovalDigest(withDefaults, gap) }
	if !variant.Edited { // its values file is unchanged
		return append(lists.Map(gaps, digestOf), baseApprovalDigest(withDefaults.OtherSide))
	}

	// The values file is edited too, so only an approval of the chart's unused values files counts.
	gaps = lists.Filter(gaps, func(gap render.Gap) bool { return gap.Kind == render.UnusedValues })
	if !slices.ContainsFunc(gaps, func(gap render.Gap) bool { return gap.File == variant.File }) {
		return nil
	}
	return lists.Map(gaps, digestOf)
}

// digestsBeforeVariants returns the digests that older versions of this program, which had no variants,
// stored for a chart. They used its first blocking gap, which may be one before g that a variant now
// resolves: a values file (UnusedValues) or a template (TemplateNotReached) that the defaults do not render.
func digestsBeforeVariants(g Gap) []string {
	head := g.Unit
	if g.InBase {
		head = g.Unit.OtherSide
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
		variantsMayShow := gap.Kind == render.UnusedValues || gap.Kind == render.TemplateNotReached
		if variantsMayShow && !hasEqualGap(head.OtherSide, gap) {
			digests = append(digests, gapApprovalDigest(head, gap))
		}
	}
	return digests
}

// variantDelivering returns the variant that renders an object, or nil.
func variantDelivering(plan *pipeline.Scope, ref model.Reference) *render.Variant {
	o := plan.Outcome(ref)
	if o == nil {
		return nil
	}
	members := slices.Concat(o.RenderedInHead, o.RenderedInBase)
	if len(members) == 0 {
		return nil
	}
	return members[0].Unit.Variant()
}
