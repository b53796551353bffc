package check

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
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
	return lists.Map(d.withRefusedResultsQualified(untagged), func(f *model.Finding) *model.Finding {
		short := *f
		if gate.Approvable(f.Rule) {
			short.Message = cmp.Or(f.Statement, f.Message)
		}
		if f.Fix != nil && len(f.Fix.Remedies) > 0 {
			short.Fix = withRemedies(f.Fix, d.shortenedRemedies(f))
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

func (d *Check) shortenedRemedies(f *model.Finding) []model.Remedy {
	return lists.FilterMap(f.Fix.Remedies, func(r model.Remedy) (model.Remedy, bool) {
		switch {
		case r.Kind == model.RemedyApprove && d.isResolvedByApproval(f):
			r.Text = "approve the change"
		case r.Kind == model.RemedyKeepPool && VerdictOf(d).unprunedObjects.has(f.Object): // Its owner keeps it.
			r.Text = "revert the change"
		}
		// The verdict says what follows if an error is accepted, and each note has its own advice.
		return r, r.Kind != model.RemedyConsequence && r.Kind != model.RemedyFollowNotes
	})
}

func isUnknownRolloutFinding(f *model.Finding) bool { return f.Rule == "rollout/not-known" }
