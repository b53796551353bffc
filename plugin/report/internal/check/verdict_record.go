package check

import (
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/document"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/said"
)

// Record returns the record of a report that has printed the verdict and its next step, and nothing else.
func (v *Verdict) Record() *said.Record {
	record := said.New()
	missing := v.unknown.firstMissing
	if v.quotesMissingInput() {
		place := said.Section("Verdict")
		if missing.scope == missingForPool && !v.quotesPoolReason() {
			place = said.Section("next")
		}
		record.Cover(place, missing.note.Because)
		if len(missing.note.Because) > longestBriefReason { // A NodePool gives it as its cause too.
			record.Abbreviate(missing.note.Because, place.String())
		}
	}
	if v.quotesReasonForAllPools() {
		record.State(document.About(missing.note.Object, ""), missing.note.Because, said.Section("Verdict"))
	}
	v.recordUnpruned(record)

	if remedy := v.nextRemedy(); remedy != "" {
		next := said.Section("next")
		record.Advice(remedy, next)
		record.Cover(next, remedy)
		for _, refused := range v.unknown.refusedReads { // One step grants all missing permissions.
			record.Cover(next, refused.How)
		}
	}
	return record
}

// quotesMissingInput reports whether the top of the report has the whole reason for the first missing input.
func (v *Verdict) quotesMissingInput() bool {
	switch missing := v.unknown.firstMissing; {
	case missing.isShortened:
		return false
	case missing.scope == missingForPool:
		// The reason is in the verdict or else in its next step, but an approved change has no next step.
		return v.run.status != statusAllowed || v.quotesPoolReason()
	case missing.scope == missingForAllPools:
		return v.quotesReasonForAllPools() && missing.note.Object == nil // The verdict never names that object.
	}
	return false
}

// quotesReasonForAllPools is false if there are specific unknown parts, which the verdict prefers to name.
func (v *Verdict) quotesReasonForAllPools() bool {
	missing := v.unknown.firstMissing
	return missing.scope == missingForAllPools && !missing.isShortened && !v.unknown.hasSpecificParts()
}
