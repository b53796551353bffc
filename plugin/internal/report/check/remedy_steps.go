package check

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
)

// The first remedy of a finding by which the gate blocks a change is the safe way forward. It therefore moves from
// the finding's block to "Next", where it stands before the approval:
//
//	Next
//	  To keep the machines, use two commits (first protect Cluster shop from pruning ...).
//	  Only if you accept that the sync may delete the machines, run this with your reason, ...

// remediesOf returns the remedies of a finding. It omits the advice to follow the notes, which have their own steps.
func remediesOf(f *model.Finding) []model.Remedy {
	switch {
	case f.Fix == nil || f.Fix.Description == "":
		return nil
	case len(f.Fix.Remedies) > 0:
		return lists.Filter(f.Fix.Remedies, func(r model.Remedy) bool { return r.Kind != model.RemedyFollowNotes })
	}
	return []model.Remedy{{Text: f.Fix.Description}}
}

// leadingRemedy returns the remedy of a finding that is a step of its own. The offer of the approval covers
// a review, and the advice to revert the change.
func leadingRemedy(f *model.Finding) (_ model.Remedy, found bool) {
	remedies := remediesOf(f)
	if !isAboutLimit(f) || f.Suppressed != nil || len(remedies) == 0 {
		return model.Remedy{}, false
	}
	first := remedies[0]
	return first, !isPartOfOffer(first) && !advisesReview(first.Text)
}

func isPartOfOffer(r model.Remedy) bool {
	return r.Kind == model.RemedyApprove || r.Kind == model.RemedyRevert || r.Kind == model.RemedyReview
}

// otherRemedies returns those that are no step of their own.
func otherRemedies(f *model.Finding) []model.Remedy {
	if _, found := leadingRemedy(f); found {
		return remediesOf(f)[1:]
	}
	return remediesOf(f)
}

// advisesMoreThanNext reports whether a finding has a remedy besides its step and the offer of the approval.
func advisesMoreThanNext(f *model.Finding) bool {
	return slices.ContainsFunc(otherRemedies(f), func(r model.Remedy) bool { return !isPartOfOffer(r) })
}

// remedySteps has a step for each distinct leading remedy. The repair of a broken build is first, and then those of
// the findings that no approval resolves.
func (d *Check) remedySteps(style display.Style) []string {
	type advice struct {
		model.Remedy
		finding *model.Finding
	}
	v, findings := VerdictOf(d), d.Findings()
	findings = slices.Concat(slices.DeleteFunc(slices.Clone(findings), d.isResolvedByApproval), lists.Filter(findings, d.isResolvedByApproval))
	findings = slices.Concat(lists.Filter(findings, d.brokenBuilds.cause), slices.DeleteFunc(slices.Clone(findings), d.brokenBuilds.cause))
	all := lists.FilterMap(findings, func(f *model.Finding) (advice, bool) {
		remedy, found := leadingRemedy(f)
		// The refused reads share one step, and a pool that its owner keeps needs no protection.
		isNeedless := v.unknown.refusedReads.hasRemedy(remedy.Text) || remedy.Kind == model.RemedyKeepPool && v.unprunedObjects.has(f.Object)
		return advice{remedy, f}, found && !isNeedless
	})

	// The advice about the limit may begin with the remedy of another finding, such as how to rename a pool.
	if i := slices.IndexFunc(all, func(a advice) bool { return a.finding.Rule == gate.TooManyID }); i >= 0 {
		limit := all[i].Text
		all = slices.DeleteFunc(all, func(a advice) bool { return strings.HasPrefix(limit, a.Text+";") })
	}

	// Each series is shortened by itself, so that many missing charts cannot hide how to keep a cluster.
	type series struct {
		rule string
		kind model.RemedyKind
	}
	distinct := lists.GroupBy(all, func(a advice) string { return a.Text })
	bySeries := lists.GroupBy(distinct, func(same []advice) series { return series{same[0].finding.Rule, same[0].Kind} })
	return lists.FlatMap(bySeries, func(similar [][]advice) []string {
		return firstOfSeries(lists.Map(similar, func(same []advice) string {
			subjects := lists.Map(same, func(a advice) string { return subjectOfStep(a.finding, a.Remedy) })
			return adviceText(subjects, same[0].Text)
		}), style)
	})
}

// subjectOfStep names the object, unit or file that a remedy is about. It returns "" if the remedy is about the whole
// change, or names its objects itself.
func subjectOfStep(f *model.Finding, remedy model.Remedy) string {
	// The subject of a finding without an object is a kind and a path, as in "Chart/charts/pools".
	subject := cmp.Or(document.About(f.Object, ""), strings.Replace(f.Subject, "/", " ", 1), f.File)
	if f.Rule == gate.TooManyID || remedy.Kind == model.RemedyKeepPool || f.Object != nil && wording.Mentions(remedy.Text, subject) {
		return ""
	}
	return subject
}

// adviceText returns a sentence such as "For HelmRelease prod/shop: run with --fetch."
func adviceText(subjects []string, advice string) string {
	subjects = lists.Distinct(lists.Filter(subjects, func(subject string) bool { return subject != "" }))
	if len(subjects) == 0 {
		return display.Sentence(advice)
	}
	return display.Sentence("For " + display.Some(subjects, shownExamples) + ": " + advice)
}
