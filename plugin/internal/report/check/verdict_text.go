package check

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/coverage"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// String returns the overall verdict of `check` in one line: the outcome of the run, and a list of clauses.
//
//	needs an approval: deletes 3 machines in 1 pool; rolls 5 machines in 1 pool and 1 NodePool; 38 pools could not be evaluated
func (v *Verdict) String() string { return v.withOutcome(MachinesAndPoolsText) }

func (v *Verdict) withOutcome(describePools func([]rollout.Rollout) string) string {
	words := phrasing{describePools: describePools, mayRoll: unknownWhetherRolls}
	if v.run.actual.Status == coverage.Passed {
		words.mayRoll = "machines may roll: "
	}
	if len(v.brokenUnits) > 0 {
		words.mayRoll = "" // The repair comes first, and the next run shows what rolls.
		return v.outcome + ": " + display.JoinNonEmpty("; ", v.brokenUnitsText(), v.otherFailuresText(), v.withoutBrokenUnits().summary(words))
	}
	return v.outcome + ": " + display.JoinNonEmpty("; ", v.otherFailuresText(), cmp.Or(v.summary(words), "no pool was compared"), v.warningsText())
}

// warningsText counts the warnings of a run that passes, because beside a green check people read only the verdict.
func (v *Verdict) warningsText() string {
	if v.warningsOfPass == 0 {
		return ""
	}
	return "see " + display.Count(v.warningsOfPass, "warning")
}

const unknownWhetherRolls = "unknown whether anything rolls, because "

// phrasing has the words of a summary that depend on where it is printed.
type phrasing struct {
	describePools func([]rollout.Rollout) string
	// failure says why the run fails. It is empty after an outcome, which has said so.
	failure string
	// mayRoll introduces what could not be evaluated.
	mayRoll string
}

// lastLine returns the verdict for the end of the output. It names the pools if they are few: "rolls 6
// machines: shop/control-plane (3), shop/md-0 (3)".
func (v *Verdict) lastLine() string {
	return v.withOutcome(func(list []rollout.Rollout) string {
		if len(list) > maxListed {
			return MachinesAndPoolsText(list)
		}
		list = slices.Concat(list, clustersOfControlPlanes(list))
		switch {
		case v.run.status == statusBlocked: // the report has already counted the machines twice
			return namesWithSizes(list)
		case areEmpty(slices.DeleteFunc(slices.Clone(list), verdict.IsClusterWithoutMachines)):
			return namesWithSizes(list)
		}
		return machineCountText(list) + ": " + namesWithSizes(list)
	})
}

// knowsOfRollouts reports whether the change is certain to roll or to delete some pool.
func (v *Verdict) knowsOfRollouts() bool {
	return len(v.Impact[Deleted]) > 0 || slices.ContainsFunc(v.Impact[rollout.Yes], isCausedByChange)
}

func isUnderWay(r rollout.Rollout) bool { return r.UnderWay }

func isCausedByChange(r rollout.Rollout) bool { return !r.UnderWay }

// headline is the main statement of a verdict.
type headline int

const (
	headlineRolls        headline = iota // Some pools are known to roll or to be removed, and others may be unknown.
	headlineMayRoll                      // No pool is known to roll, but something could not be evaluated.
	headlineRollsLater                   // Pools roll only later, and nothing is unknown.
	headlineNothingRolls                 // No pool rolls, now or later.
	headlineNoPools                      // There are no pools to make a statement about.
)

func (v *Verdict) headline() headline {
	rollsLater := len(v.Impact[Later]) > 0
	switch {
	case v.knowsOfRollouts(), len(v.gatedScaleDowns) > 0, len(v.unpruned) > 0, rollsLater && v.unknown.mayRoll():
		return headlineRolls
	case v.unknown.mayRoll():
		return headlineMayRoll
	case rollsLater:
		return headlineRollsLater
	case v.noRolloutReason != noPools:
		return headlineNothingRolls
	}
	return headlineNoPools
}

// summary joins the clauses of the verdict, as in "rolls 6 machines in 2 pools; 1 change excluded".
// Failures of lint and render-version come first, because no approval overrides them.
func (v *Verdict) summary(words phrasing) string {
	parts := v.headlineTexts(words)
	if earlier := lists.Filter(v.Impact[rollout.Yes], isUnderWay); len(earlier) > 0 {
		parts = append(parts, "an earlier change still rolls "+MachinesAndPoolsText(earlier))
	}
	if v.failsAsIncomplete() { // The reason for a failure goes first.
		parts = slices.Insert(parts, 0, v.incompleteChecksText())
	} else {
		parts = append(parts, v.incompleteChecksText())
	}

	parts = slices.Concat(v.run.failedChecks.texts, parts, v.caveats())
	if v.risks.remediatesHealthyMachines {
		parts = append(parts, "a MachineHealthCheck would treat healthy machines as unhealthy")
	}
	if v.risks.cannotDrain {
		parts = append(parts, "a drain cannot finish")
	}
	parts = append(parts, v.ifAccepted.clause(words.describePools))
	return display.JoinNonEmpty("; ", parts...)
}

// failsAsIncomplete reports whether the run fails because of unexamined input, as with --require-complete.
func (v *Verdict) failsAsIncomplete() bool { return v.run.status == statusIncomplete }

// headlineTexts returns the parts that say whether anything rolls. Some may be empty.
func (v *Verdict) headlineTexts(words phrasing) []string {
	later := ""
	if list := v.Impact[Later]; len(list) > 0 {
		later = "rolls later " + words.describePools(list)
	}
	refusal := v.refused.String() // what the API server would refuse

	// "nothing rolls" sounds like a pass. So it follows the reason for a failure, if there is one, and is
	// qualified by a clause such as "1 changed file was not read".
	refusalOrFailure := cmp.Or(refusal, words.failure)
	unreadFiles := v.unreadText()
	mayDelete := v.possibleDeletionText(words.describePools)

	switch v.headline() {
	case headlineRolls:
		return slices.Concat([]string{refusal}, v.rollsNowTexts(words.describePools), []string{later, v.unknownText(), v.unprunedText()})
	case headlineMayRoll:
		if mayDelete != "" {
			return []string{refusal, mayDelete, v.unknownText()}
		}
		return []string{refusal, words.mayRoll + v.unknownText()}
	case headlineRollsLater:
		if v.run.status == statusBlocked { // "needs an approval" must be followed by what needs it.
			return []string{refusalOrFailure, later, unreadFiles}
		}
		return []string{refusalOrFailure, "nothing rolls now", later, unreadFiles}
	case headlineNothingRolls:
		if v.risks.remediatesHealthyMachines { // The summary says so, and "nothing rolls" would contradict it.
			return []string{refusalOrFailure, unreadFiles}
		}
		text := v.nothingRollsText()
		if text == nothingRolls && v.ifAccepted.clause(words.describePools) != "" { // That would read as if accepting were harmless.
			return []string{refusalOrFailure, unreadFiles}
		}
		if slices.ContainsFunc(v.Impact[rollout.Yes], isUnderWay) {
			text = "with this change alone, " + text
		}
		return []string{refusalOrFailure, text, unreadFiles}
	case headlineNoPools:
		// Without pools, the line is usually empty. If it mentions incomplete checks, it must mention a
		// failure too, or it would look like a pass.
		if v.hasIncompleteChecks() {
			return []string{refusalOrFailure}
		}
	}
	return []string{refusal}
}

func (v *Verdict) rollsNowTexts(describePools func([]rollout.Rollout) string) []string {
	var texts []string
	if list := v.Impact[Deleted]; len(list) > 0 {
		texts = append(texts, "deletes "+describePools(list))
	}
	texts = append(texts, v.possibleDeletionText(describePools))
	if len(v.gatedScaleDowns) > 0 {
		texts = append(texts, scaleDownText(v.gatedScaleDowns))
	}
	if list := lists.Filter(v.Impact[rollout.Yes], isCausedByChange); len(list) > 0 {
		texts = append(texts, "rolls "+describePools(list)+v.rolloutWarnings())
	}
	return texts
}

// incompleteChecksText names the checks (rollouts, lint or render-version) that could not examine all of their
// input. It leaves out the rollout check if the headline already says what that is missing.
func (v *Verdict) incompleteChecksText() string {
	if v.headlineNamesMissingInput() {
		return v.coverage.Without(coverage.Rollouts).Caveat()
	}
	return v.coverage.Caveat()
}

func (v *Verdict) headlineNamesMissingInput() bool {
	switch {
	case v.unknown.mayRoll():
		return true
	case v.failsAsIncomplete(): // The reason for the failure is stated in any case.
		return false
	}
	return v.headline() == headlineNothingRolls && v.unreadParts > 0 // "nothing rolls in what could be read"
}

func (v *Verdict) hasIncompleteChecks() bool { return v.coverage.Caveat() != "" }

// mayRollText returns the words that introduce an unknown verdict. They warn if the run passes anyway.
func (v *Verdict) mayRollText() string {
	switch {
	case v.run.status == statusUngated:
		return "machines may roll, and no gate is set: "
	case v.run.status == statusAllowed:
		return "machines may roll, which is allowed: "
	case v.run.failureWaived:
		return "machines may roll: "
	}
	return unknownWhetherRolls
}

// failureText says why the run fails although nothing rolls now. It returns "" if the run passes, or if the
// clauses about failed or incomplete checks already say why.
func (v *Verdict) failureText() string {
	hasUnmentionedFindings := v.run.failingCount > v.run.failedChecks.count
	switch {
	case hasUnmentionedFindings:
		return "the change has " + display.Count(v.run.failingCount, string(v.run.severity))
	case v.failsAsIncomplete() && !v.hasIncompleteChecks():
		return "not everything was evaluated"
	}
	return ""
}

// rolloutWarnings says if machines are replaced more than once, or if new machines would not start.
func (v *Verdict) rolloutWarnings() string {
	text := ""
	if v.totalReplacements > 0 { // The upgrade has several steps.
		text = ", with "
		if slices.ContainsFunc(v.Impact[rollout.Yes], func(r rollout.Rollout) bool { return r.Machines == nil }) {
			text += "at least "
		}
		text += display.Count(v.totalReplacements, "replacement") + " over all upgrade steps"
	}
	if v.risks.newMachinesCannotStart {
		text += ", but new machines would not start"
	}
	return text
}
