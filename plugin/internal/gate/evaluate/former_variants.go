package evaluate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/gaps"
)

// This file keeps the stored approvals of charts valid. Suppose that no HelmRelease installs the chart shop,
// and a change edits envs/prod.yaml, which looks like its values:
//
//	Earlier releases  rendered shop only with its defaults. They listed the file as not evaluated (a gap),
//	                  and the user approved the chart with the digest of that gap.
//	This release      also renders shop with envs/prod.yaml (a variant), and gates each of its pools.
//
// The approval of the chart must then count for those pools.

// chartDigestsCoveringPool returns the digests with which a stored approval of a chart also approves a pool
// that only a variant renders. The approval may have been stored for any changed gap of the chart.
func chartDigestsCoveringPool(scope *pipeline.Scope, digests *unitDigests, pool model.Reference) []string {
	variant := variantDelivering(scope, pool)
	if variant == nil {
		return nil
	}
	withDefaults := digests.find(scope.Folder, variant.Chart).unit
	if withDefaults == nil || !withDefaults.InBothRevisions() {
		return nil
	}

	changedGaps := lists.Filter(withDefaults.Gaps, func(gap render.Gap) bool { return isNewOrChangedGap(withDefaults, gap) })
	digestOf := func(gap render.Gap) string { return gaps.ApprovalDigest(withDefaults, gap) }
	if !variant.Edited { // The values are unchanged.
		// Only the chart is edited, so any approval of that edit counts, also one for a gap of the base.
		return append(lists.Map(changedGaps, digestOf), gaps.BaseApprovalDigest(withDefaults.BaseVersion()))
	}

	// The values file is edited, as in the example. Only an approval of the chart's unused values files
	// counts, and this file must be one of them.
	valuesFileGaps := lists.Filter(changedGaps, func(gap render.Gap) bool { return gap.Kind == render.UnusedValues })
	if !slices.ContainsFunc(valuesFileGaps, func(gap render.Gap) bool { return gap.File == variant.File }) {
		return nil
	}
	return lists.Map(valuesFileGaps, digestOf)
}

// chartRequestsCovering lists the approvals of a chart, each of which also approves an object of another node manager
// that a variant renders.
func chartRequestsCovering(scope *pipeline.Scope, digests *unitDigests, ref model.Reference) []approvalRequest {
	return lists.Map(chartDigestsCoveringPool(scope, digests, ref), func(digest string) approvalRequest {
		chart := digests.find(scope.Folder, variantDelivering(scope, ref).Chart).unit
		return approvalRequest{Kind: chart.Kind, Namespace: chart.Namespace, Name: chart.Name, Target: chart.Environment, Digest: digest}
	})
}

func isNewOrChangedGap(chartInHead *target.Unit, gap render.Gap) bool {
	return !chartInHead.BaseVersion().HasEqualGap(gap)
}

// digestsBeforeVariants returns the other digests under which the chart of g may have been approved. A chart
// is approved with the digest of its first failing gap. That is now g, but for an earlier release it may have
// been a gap before g, which a variant now evaluates.
func digestsBeforeVariants(g Gap) []string {
	head := g.Unit
	if g.InBase {
		head = g.Unit.HeadVersion()
	}
	isChart := head != nil && head.Kind == string(discover.Chart)
	if !isChart {
		return nil
	}
	if len(g.ClassEdits) > 0 { // It may use an edited class.
		return nil // the approval must also cover that ClusterClass edit, which the digests below do not
	}

	var digests []string
	for _, gap := range head.Gaps {
		if gap.Equal(g.Gap) {
			break
		}
		mayBeClosedByVariant := gap.Kind == render.UnusedValues || gap.Kind == render.TemplateNotReached
		if mayBeClosedByVariant && isNewOrChangedGap(head, gap) {
			digests = append(digests, gaps.ApprovalDigest(head, gap))
		}
	}
	return digests
}

// variantDelivering returns the variant that renders an object, or nil.
func variantDelivering(scope *pipeline.Scope, ref model.Reference) *render.Variant {
	o := scope.Outcome(ref)
	if o == nil {
		return nil
	}
	rendered := slices.Concat(o.RenderedInHead, o.RenderedInBase)
	if len(rendered) == 0 {
		return nil
	}
	return rendered[0].Unit.Variant()
}
