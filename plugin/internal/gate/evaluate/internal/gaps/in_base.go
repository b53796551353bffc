package gaps

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// addBaseGaps records what could not be rendered in the old revision of u, and is gone or different in the
// new one. If a HelmRelease with a remote chart is removed, for example, its unknown objects may be pruned.
func (f *finder) addBaseGaps(u *target.Unit) {
	gaps := lists.Filter(u.Gaps, func(gap render.Gap) bool { return !f.remainsInHead(u, gap) })
	if len(u.Gaps) == 0 && u.FailsToBuild() && f.mayHaveAppliedLostFile(u) { // A folder that the change adds has no gap.
		gap := render.NewGap("it does not build, and what it last applied is unknown", "")
		gap.Position = u.Position()
		gaps = append(gaps, gap)
	}
	for _, gap := range gaps {
		if gap.LeavesOutputUsable() && !f.baseHidesMachineChange(u, gap) {
			continue
		}
		describe := func(gap render.Gap) string { return pipeline.DescribeGap(u.Unit, gap) + " (in the base)" }
		switch {
		case u.IsRemoved() && u.IsControllerManaged() && target.UnbuiltParentInOtherRevision(u) == nil:
			describe = func(gap render.Gap) string {
				return u.String() + " is removed, and the objects that it applied are unknown, because it was not rendered: " + gap.Reason
			}
		case f.removesTemplate(u, gap):
			gap.Kind = render.OrdinaryGap // the rules for an edited template do not apply to a removed one
			gap.Reason = "a template file is removed, and it is unknown which objects the file produced"
			gap.Advice.SetFinal(u.ReviewAdvice())
			describe = func(gap render.Gap) string { return pipeline.DescribeGap(u.Unit, gap) }
		case isClosedByChange(u, gap):
			gap.Advice = render.Advice{Remedy: model.Advise(render.MergeItFirst)}
		}
		if gap.StopsBuild() && f.searchEnded(u, pipeline.CloneEnds) {
			gap.Advice = render.Advice{Remedy: model.Advise(render.CloneHistory)}
		}
		g := Gap{Gap: gap, Unit: u, Changed: true, InBase: true, ApprovalDigest: BaseApprovalDigest(u)}
		g.CoveringDigest = f.digestWithoutDownloads(g)
		f.add(g, describe)
	}
}

// remainsInHead reports whether the head still has a gap of the base. If it has fewer equal gaps, those in the
// files that keep theirs remain.
func (f *finder) remainsInHead(base *target.Unit, gap render.Gap) bool {
	head := base.HeadVersion()
	if head == nil {
		return false
	}
	countInFile := func(u *target.Unit) int {
		return len(lists.Filter(u.Gaps, func(other render.Gap) bool {
			return gap.Equal(other) && f.change.WithoutRevision(other.File) == f.change.WithoutRevision(gap.File)
		}))
	}
	return render.KeepsGap(head.Unit, base.Unit, gap) || countInFile(head) >= countInFile(base)
}

// isClosedByChange reports whether the change adds or repairs what the base lacks, so that the gap's own advice has
// been followed already. Advice to download or to render stays valid, because it serves both revisions.
func isClosedByChange(base *target.Unit, gap render.Gap) bool {
	needsDownload := fetch.IsUnavailable(gap.Err) || gap.Kind != render.OrdinaryGap
	if base.IsRemoved() || !gap.StopsBuild() || needsDownload || gap.Advice.Remedy == model.Advise(model.RenderAdvice) {
		return false
	}
	return !slices.ContainsFunc(base.HeadVersion().Gaps, func(inHead render.Gap) bool { return inHead.Reason == gap.Reason })
}

// removesTemplate reports whether a gap of the base is an unrendered template file that the head lacks.
func (f *finder) removesTemplate(u *target.Unit, gap render.Gap) bool {
	if gap.Kind != render.TemplateNotReached && u.Kind != string(discover.Template) {
		return false
	}
	file, changed := f.change.Files[f.change.WithoutRevision(gap.File)]
	return changed && !file.InHead()
}
