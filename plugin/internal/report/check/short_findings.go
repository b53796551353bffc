package check

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
)

// shortenedFindings returns the findings that need a block in a report which lists the pools. A finding that
// asks for an approval is written to stand alone, with the size and cause of the rollout. Here it keeps only its
// Statement, or is left out because its pool has a tag.
func (d *Check) shortenedFindings() []*model.Finding {
	isTagged := map[*model.Finding]bool{}
	for _, f := range VerdictOf(d).pending {
		isTagged[f] = isCoveredByTag(f)
	}
	untagged := slices.DeleteFunc(d.Findings(), func(f *model.Finding) bool { return isTagged[f] })
	distinct := withoutRepeatedReasons(withoutCoveredFindings(untagged))
	return lists.Map(d.withRefusedResultsQualified(distinct), func(f *model.Finding) *model.Finding {
		short := *f
		if gate.Approvable(f.Rule) {
			short.Message = cmp.Or(f.Statement, f.Message)
		}
		short.Fix = d.shortenedFix(f)
		if f.Fix != nil && len(f.Fix.Remedies) > 0 {
			short.Message = withoutRepeatedAdvice(short.Message, f.Fix.Remedies[0].Text)
		}
		return &short
	})
}

// withoutRepeatedAdvice shortens a message that ends in the first advice of its finding.
func withoutRepeatedAdvice(message, advice string) string {
	if rest, repeats := strings.CutSuffix(message, advice); repeats {
		return strings.TrimRight(rest, ";: ")
	}
	return message
}

// shortenedFix returns the advice that remains for the block of a finding, or nil if "Next" has it all.
func (d *Check) shortenedFix(f *model.Finding) *model.Fix {
	if correction, _, hasOffer := evaluate.CutOffer(f); hasOffer {
		return withRemedies(f.Fix, correction)
	}
	if len(remediesOf(f)) == 0 && !isAboutLimit(f) {
		return f.Fix
	}
	remedies, isApprovalOffered := otherRemedies(f), d.isResolvedByApproval(f)
	if len(remedies) == 0 || isApprovalOffered && !advisesMoreThanNext(f) {
		return nil
	}
	return withRemedies(f.Fix, lists.Map(remedies, func(r model.Remedy) model.Remedy {
		if r.Kind == model.RemedyApprove && isApprovalOffered {
			r.Text = "approve the change"
		}
		return r
	}))
}

func isUnknownRolloutFinding(f *model.Finding) bool { return f.Rule == "rollout/not-known" }
