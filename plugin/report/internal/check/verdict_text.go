package check

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/project"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/coverage"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/document"
)

// String returns the overall verdict of `check` in one line, or "" if there is nothing to report.
func (v *Verdict) String() string {
	text := v.summary(MachinesAndPoolsText)
	if v.status == statusBlocked {
		text = display.JoinNonEmpty(": ", "not allowed", text)
	}
	if v.failureWaived && text != "" {
		text += "; passes only because of --fail-on never"
	}
	return text
}

// lastLine returns the verdict for the end of the output. It names the pools if they are few: "rolls 6
// machines: shop/control-plane (3), shop/md-0 (3)".
func (v *Verdict) lastLine() string {
	text := v.summary(func(list []rollout.Rollout) string {
		switch {
		case len(list) > maxListed:
			return MachinesAndPoolsText(list)
		case v.status == statusBlocked: // the report has already counted the machines twice
			return namesWithSizes(list)
		}
		return machineCountText(list) + ": " + namesWithSizes(list)
	})
	if v.status == statusBlocked {
		return display.JoinNonEmpty(": ", "not allowed", text)
	}
	return text
}

// NextStep says how to supply the first input that an unknown verdict lacks, and names that input if
// the verdict does not. It is empty for any other verdict, and once the change is approved.
func (v *Verdict) NextStep() string {
	if v.status == statusAllowed || v.quotesPoolReason() {
		return v.nextRemedy()
	}
	return display.JoinNonEmpty("; ", v.firstMissingInput.descriptionFor(forPool), v.nextRemedy())
}

// quotesPoolReason reports whether the verdict has room for the reason why a pool is unknown.
func (v *Verdict) quotesPoolReason() bool {
	return !v.knowsOfRollouts() && len(v.firstMissingInput.descriptionFor(forPool)) <= longestBriefReason
}

func (v *Verdict) nextRemedy() string {
	if v.status == statusAllowed {
		return ""
	}
	return v.firstMissingInput.remedy
}

// knowsOfRollouts reports whether some pool is certain to roll or to be deleted. The verdict then begins
// with that, and has no room for the reason why other pools are unknown.
func (v *Verdict) knowsOfRollouts() bool {
	return len(v.Impact[Deleted])+len(v.Impact[rollout.Yes]) > 0
}

// Assumption returns what the report assumes and the input cannot show, or "".
func (v *Verdict) Assumption() string {
	pins := v.pinAssumption()
	switch {
	case !v.assumesClusterMatchesBase:
		return pins
	case pins == "":
		return "the cluster matches the base."
	}
	return pins + " The findings also assume that the cluster matches the base."
}

// pinAssumption returns a sentence if the verdict assumes that Cluster API honors pins (per-pool
// Kubernetes versions), or else "".
func (v *Verdict) pinAssumption() string {
	if len(v.poolsDependingOnPins) == 0 {
		return ""
	}

	pins := "the version pin of " + v.poolsDependingOnPins[0]
	if len(v.poolsDependingOnPins) > 1 {
		pins = "the version pins of " + display.Count(len(v.poolsDependingOnPins), "pool")
	}
	return "Cluster API honors " + pins + ". No release of Cluster API does so yet: a pin is refused or ignored."
}

// Guide returns the address of the help page if the gate blocks the change, or else "".
func (v *Verdict) Guide() string {
	if v.status != statusBlocked || v.failureWaived {
		return ""
	}
	return project.FileURL("docs/guides/blocked.md")
}

// headline is the main statement of a verdict.
type headline int

const (
	headlineRolls        headline = iota // Some pools are known to roll, and others may be unknown.
	headlineMayRoll                      // No pool is known to roll, but something could not be evaluated.
	headlineRollsLater                   // Pools roll only later, and nothing is unknown.
	headlineNothingRolls                 // No pool rolls, now or later.
	headlineNoPools                      // There are no pools to make a statement about.
)

func (v *Verdict) headline() headline {
	rollsLater := len(v.Impact[Later]) > 0
	switch {
	case v.knowsOfRollouts(), len(v.gatedScaleDowns) > 0, rollsLater && v.mayRoll():
		return headlineRolls
	case v.mayRoll():
		return headlineMayRoll
	case rollsLater:
		return headlineRollsLater
	case v.noRolloutReason != noPools:
		return headlineNothingRolls
	}
	return headlineNoPools
}

// summary joins the parts of the verdict, as in "rolls 6 machines in 2 pools; 1 change excluded".
// Failed checks and refusals by admission come first, because no approval overrides them.
func (v *Verdict) summary(describePools func([]rollout.Rollout) string) string {
	parts := v.headlineTexts(describePools)
	if v.status == statusIncomplete {
		parts = slices.Insert(parts, 0, v.incompleteChecksText())
	} else {
		parts = append(parts, v.incompleteChecksText())
	}

	parts = slices.Concat(v.failedChecks.texts, parts, v.caveats())
	if v.cannotDrain {
		parts = append(parts, "a drain cannot finish")
	}
	return display.JoinNonEmpty("; ", parts...)
}

// headlineTexts returns the parts that say whether anything rolls. Some may be empty.
func (v *Verdict) headlineTexts(describePools func([]rollout.Rollout) string) []string {
	later := ""
	if list := v.Impact[Later]; len(list) > 0 {
		later = "rolls later " + describePools(list)
	}
	refusal := v.refusalText()
	refusalOrFailure := cmp.Or(refusal, v.failureText())

	switch v.headline() {
	case headlineRolls:
		return slices.Concat([]string{refusal}, v.rollsNowTexts(describePools), []string{later, v.unknownText()})
	case headlineMayRoll:
		return []string{refusal, v.mayRollText() + v.unknownText()}
	case headlineRollsLater:
		if v.status == statusBlocked { // "not allowed" must be followed by what is not allowed.
			return []string{refusalOrFailure, later, v.unreadText()}
		}
		return []string{refusalOrFailure, "nothing rolls now", later, v.unreadText()}
	case headlineNothingRolls:
		return []string{refusalOrFailure, v.nothingRollsText(), v.unreadText()}
	case headlineNoPools:
		if v.coverage.Caveat() != "" {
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
	if len(v.gatedScaleDowns) > 0 {
		texts = append(texts, scaleDownText(v.gatedScaleDowns))
	}
	if list := v.Impact[rollout.Yes]; len(list) > 0 {
		texts = append(texts, "rolls "+describePools(list)+v.rolloutWarnings())
	}
	return texts
}

// incompleteChecksText names the checks that could not examine all of their input. It leaves out the
// rollout check if the headline already says what that is missing.
func (v *Verdict) incompleteChecksText() string {
	countsUnreadParts := v.headline() == headlineNothingRolls && v.unreadParts > 0
	if v.mayRoll() || countsUnreadParts && v.status != statusIncomplete {
		return v.coverage.Without(coverage.Rollouts).Caveat()
	}
	return v.coverage.Caveat()
}

// mayRollText returns the words that introduce an unknown verdict. They warn if the run passes anyway.
func (v *Verdict) mayRollText() string {
	switch {
	case v.status == statusUngated:
		return "machines may roll, and no gate is set: "
	case v.status == statusAllowed:
		return "machines may roll, which is allowed: "
	case v.failureWaived:
		return "machines may roll: "
	}
	return "unknown whether anything rolls, because "
}

const asFarAsKnown = " as far as is known"

func (v *Verdict) refusalText() string {
	clusters := ""
	if v.refusedClusters > 0 {
		clusters = display.Count(v.refusedClusters, "Cluster")
	}
	objects := display.SomeOf(v.refusedObjects, 1, func(o model.ObjectRef) string { return document.About(&o, "") })
	if clusters+objects == "" {
		return ""
	}
	return "the change would be refused for " + display.JoinNonEmpty(" and ", clusters, objects)
}

func (v *Verdict) failureText() string {
	switch {
	case v.failingCount > v.failedChecks.count:
		return "the change has " + display.Count(v.failingCount, string(v.severity))
	case v.status == statusIncomplete && v.coverage.Caveat() == "":
		return "not everything was evaluated"
	}
	return ""
}

// rolloutWarnings says if machines are replaced more than once, or if new machines would not start.
func (v *Verdict) rolloutWarnings() string {
	text := ""
	if v.totalReplacements > 0 {
		text = ", with "
		if slices.ContainsFunc(v.Impact[rollout.Yes], func(r rollout.Rollout) bool { return r.Machines == nil }) {
			text += "at least "
		}
		text += display.Count(v.totalReplacements, "replacement") + " over all upgrade steps"
	}
	if v.newMachinesCannotStart {
		text += ", but new machines would not start"
	}
	return text
}

// unknownText names what could not be evaluated.
func (v *Verdict) unknownText() string {
	var parts []string
	if v.onlyControllerMakesPoolsUnknown() {
		parts = append(parts, "the change of the controller "+v.changedControllers[0]+" may roll "+display.Count(len(v.unknownPools), "pool"))
	} else if pools := strings.Join(unknownPoolTexts(v.unknownPools, ""), ", "); pools != "" {
		if v.quotesPoolReason() {
			pools = display.JoinNonEmpty(": ", pools, v.firstMissingInput.descriptionFor(forPool))
		}
		parts = append(parts, pools)
	}
	if len(v.unevaluatedChanges) > 0 {
		parts = append(parts, display.SomeOf(v.unevaluatedChanges, 1, evaluate.Change.Title)+" could not be evaluated")
	}
	if len(v.unrenderedUnits) > 0 {
		text := v.unrenderedText()
		if v.breaksBuild {
			text += "; the change does not build"
		}
		parts = append(parts, text)
	}

	if !v.hasUnknownParts() && v.mayRoll() {
		if !v.lacksEssentialInput && slices.ContainsFunc(v.gatedScaleDowns, hasUnreadableSize) {
			return v.firstMissingInput.descriptionFor(forInput) // scaleDownText already says what is unknown.
		}
		return cmp.Or(v.firstMissingInput.descriptionFor(forInput), "input is missing")
	}
	return strings.Join(parts, ", ")
}

// onlyControllerMakesPoolsUnknown reports whether the change of one controller is all that leaves pools
// unknown. The verdict then names it as the reason, and not again as a caveat.
func (v *Verdict) onlyControllerMakesPoolsUnknown() bool {
	if len(v.changedControllers) != 1 || len(v.unknownPools) == 0 || v.firstMissingInput.note.ID != "unaccounted" {
		return false
	}
	return !slices.ContainsFunc(v.unknownPools, func(r rollout.Rollout) bool { return r.Upgrade == "" || mayBeDeleted(r) })
}

// unrenderedText names the first changed unit (such as a HelmRelease) that was not rendered, and counts
// the others.
func (v *Verdict) unrenderedText() string {
	first := v.firstMissingInput.descriptionFor(forUnit)
	if first == "" {
		return countByKind(v.unrenderedUnits, "changed") + " could not be rendered"
	}
	if len(v.unrenderedUnits) == 1 {
		return first
	}

	i := slices.Index(v.unrenderedUnits, v.firstMissingInput.unit)
	others := slices.Concat(v.unrenderedUnits[:i], v.unrenderedUnits[i+1:])
	return first + "; " + countByKind(others, "changed") + " could not be rendered either"
}

func unknownPoolTexts(list []rollout.Rollout, suffix string) []string {
	var parts []string
	for _, same := range lists.GroupBy(list, func(r rollout.Rollout) [2]bool { return [2]bool{mayBeDeleted(r), r.Kind == "Cluster"} }) {
		noun := "pool"
		if same[0].Kind == "Cluster" {
			noun = "Cluster"
		}
		if text := display.Count(len(same), noun) + suffix; mayBeDeleted(same[0]) {
			parts = slices.Insert(parts, 0, text+" may be deleted")
		} else {
			parts = append(parts, text+" could not be evaluated")
		}
	}
	return parts
}

// nothingRollsText says that nothing rolls, with the limits of that claim.
func (v *Verdict) nothingRollsText() string {
	switch {
	case v.unreadParts > 0:
		return "nothing rolls in what could be read; " + display.Count(v.unreadParts, "part") + " of the input could not be read"
	case len(v.changedControllers) > 0:
		return "nothing rolls" + asFarAsKnown
	case v.onlyInBase > 0:
		return "nothing rolls in the input, which lacks " + display.Count(v.onlyInBase, "pool") + " of the base"
	case v.noRolloutReason == nothingExists:
		return "nothing rolls, since --base none says that nothing exists yet"
	case v.noRolloutReason == nothingDiffers:
		return "nothing rolls, since nothing differs from the base revision"
	}
	return "nothing rolls"
}

// mentionsUnreadFiles reports whether the summary includes unreadText.
func (v *Verdict) mentionsUnreadFiles() bool {
	if v.knowsOfRollouts() || v.mayRoll() {
		return false
	}
	return v.unreadFiles > 0 && v.noRolloutReason != noPools
}

// unreadText counts the changed files that no unit reads. It qualifies "nothing rolls", because a
// script could apply such a file.
func (v *Verdict) unreadText() string {
	switch v.unreadFiles {
	case 0:
		return ""
	case 1:
		return "1 changed file was not read"
	}
	return display.Count(v.unreadFiles, "changed file") + " were not read"
}

// Proviso returns the suffix for each statement that a Cluster or NodePool does not roll: " as far as
// is known", or "".
func (v *Verdict) Proviso() string {
	if v.mayAffectAnyPool() {
		return asFarAsKnown
	}
	return ""
}

// caveats returns the remarks that end the verdict, whether or not anything rolls.
func (v *Verdict) caveats() []string {
	parts := slices.Concat(v.absentAPIs, unknownPoolTexts(v.unknownEmptyPools, " without machines"))
	if len(v.unknownFields) > 0 && v.refusalText() == "" {
		parts = append(parts, "the API server may refuse the unknown field "+display.Clean(lists.JoinAtMost(lists.Distinct(v.unknownFields), 2)))
	}
	if v.scaledDown > 0 {
		parts = append(parts, "scales down by "+display.Count(v.scaledDown, "machine"))
	}
	if len(v.changedControllers) == 1 && !v.onlyControllerMakesPoolsUnknown() {
		parts = append(parts, "the controller "+v.changedControllers[0]+" changes")
	} else if len(v.changedControllers) > 1 {
		parts = append(parts, "the controllers "+lists.JoinAtMost(v.changedControllers, 2)+" change")
	}
	if len(v.notCovered) > 0 {
		parts = append(parts, "not covered: "+display.SomeOf(v.notCovered, 2, func(c evaluate.Change) string { return c.Kind + " " + c.Name }))
	}
	if v.excluded > 0 {
		parts = append(parts, display.Count(v.excluded, "change")+" excluded")
	}
	if v.deletionsUnchecked {
		parts = append(parts, "deletions were not checked")
	}
	return parts
}
