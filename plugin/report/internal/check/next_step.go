package check

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/project"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
)

// NextStep says how to supply the first input that an unknown verdict lacks, and names that input if
// the verdict does not. It is empty for any other verdict, and once the change is approved.
func (v *Verdict) NextStep() string {
	if v.run.status == statusAllowed || v.quotesPoolReason() {
		return v.nextRemedy()
	}
	return display.JoinNonEmpty("; ", v.unknown.firstMissing.descriptionFor(missingForPool), v.nextRemedy())
}

// quotesPoolReason reports whether the verdict has room for the reason why a pool is unknown.
func (v *Verdict) quotesPoolReason() bool {
	missing := v.unknown.firstMissing
	return !v.knowsOfRollouts() && !missing.isShortened && len(missing.descriptionFor(missingForPool)) <= longestBriefReason
}

func (v *Verdict) nextRemedy() string {
	if v.run.status == statusAllowed {
		return ""
	}
	return v.unknown.firstMissing.remedy
}

// Guide returns the address of the help page if the gate blocks the change, or else "".
func (v *Verdict) Guide() string {
	if v.run.status != statusBlocked || v.run.failureWaived {
		return ""
	}
	return project.FileURL("docs/guides/blocked.md")
}
