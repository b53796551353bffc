package check

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
)

// restatesNote reports whether the verdict and its next step already say everything that a "not
// evaluated" note says, so that the report can omit the note.
func (v *Verdict) restatesNote(n model.NotEvaluated) bool {
	if isAboutAbsentAPI(n) {
		return true
	}
	if !v.firstMissingInput.quotes(n) || !v.showsMissingInput(n) {
		return false
	}
	return n.How == "" || v.nextRemedy() != "" // The note's advice must not be lost.
}

// showsMissingInput reports whether the top of the report prints the reason of n, which is the note about
// the first missing input.
func (v *Verdict) showsMissingInput(n model.NotEvaluated) bool {
	switch v.firstMissingInput.scope {
	case forPool:
		// The reason is in the verdict or else in its next step, but an approved change has no next step.
		return v.status != statusAllowed || v.quotesPoolReason()
	case forInput:
		// The verdict prefers to name specific unknown parts, and never names the note's object.
		return !v.hasUnknownParts() && n.Object == nil
	default:
		return false
	}
}

// isNextStep reports whether the "next" line at the top of the report already gives this advice.
func (v *Verdict) isNextStep(remedy string) bool {
	return v.nextRemedy() == display.Clean(remedy) || v.nextRemedy() != "" && v.refusedReads.hasRemedy(remedy)
}

func isUnknownRolloutFinding(f *model.Finding) bool { return f.Rule == "rollout/not-known" }

// withoutNextStep removes advice that repeats the verdict's next step. If there are several unknown
// changes, it refers to that step instead, so that none seems to lack advice.
func (v *Verdict) withoutNextStep(fix *model.Fix, isOnlyUnknown bool) *model.Fix {
	switch {
	case fix == nil || !v.isNextStep(fix.Description):
		return fix
	case isOnlyUnknown || fix.Description == "":
		return nil
	}
	return &model.Fix{Description: `see "next" at the top of this report`}
}

// withoutRepeatedFixes replaces the advice by "as above" where consecutive unknown changes, such as
// upgrades of ten charts, have the same.
func withoutRepeatedFixes(findings []*model.Finding) []*model.Finding {
	short := slices.Clone(findings)
	previous := ""
	for i, f := range findings {
		fix := ""
		if isUnknownRolloutFinding(f) && f.Fix != nil && f.Suppressed == nil {
			fix = f.Fix.Description
		}

		if fix != "" && fix == previous {
			same := *f
			same.Fix = &model.Fix{Description: "as above"}
			short[i] = &same
		}
		previous = fix
	}
	return short
}

// withoutRepeatedSteps replaces advice that repeats the steps in the paragraph of a refused Cluster.
func (d *Check) withoutRepeatedSteps(findings []*model.Finding) []*model.Finding {
	type clusterKey struct {
		model.Reference
		folder string
	}
	listsSteps := map[clusterKey]bool{}
	for _, c := range d.Clusters {
		if len(c.nextEdits()) > 1 {
			listsSteps[clusterKey{c.New.Reference(), c.Folder}] = true
		}
	}

	short := slices.Clone(findings)
	for i, f := range findings {
		if !isSequence(f.Fix) || f.Object == nil || !listsSteps[clusterKey{f.Object.Reference(), f.Folder}] {
			continue
		}
		same := *f
		same.Fix = &model.Fix{Description: "take the steps under \"what to do instead\" above"}
		short[i] = &same
	}
	return short
}

func isSequence(fix *model.Fix) bool {
	return fix != nil && slices.ContainsFunc(fix.Remedies, func(r model.Remedy) bool { return r.Kind == model.RemedyStep })
}
