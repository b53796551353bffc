package check

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
)

// restatesNote reports whether the verdict and its next step already say everything that a "not
// evaluated" note says, so that the report can omit the note.
func (v *Verdict) restatesNote(n model.NotEvaluated) bool {
	if isAboutAbsentAPI(n) {
		return true
	}
	if !v.unknown.firstMissing.quotes(n) || !v.showsMissingInput(n) {
		return false
	}
	return n.How == "" || v.nextRemedy() != "" // The note's advice must not be lost.
}

// showsMissingInput reports whether the top of the report prints the reason of n, which is the note about
// the first missing input.
func (v *Verdict) showsMissingInput(n model.NotEvaluated) bool {
	switch v.unknown.firstMissing.scope {
	case missingForPool:
		// The reason is in the verdict or else in its next step, but an approved change has no next step.
		return v.run.status != statusAllowed || v.quotesPoolReason()
	case missingForAllPools:
		// The verdict prefers to name specific unknown parts, and never names the note's object.
		return !v.unknown.hasSpecificParts() && n.Object == nil
	default:
		return false
	}
}

// isNextStep reports whether the "next" line at the top of the report already gives this advice.
func (v *Verdict) isNextStep(remedy string) bool {
	next := v.nextRemedy()
	if next == display.Clean(remedy) {
		return true
	}
	return next != "" && v.unknown.refusedReads.hasRemedy(remedy) // One step grants all missing permissions.
}
