package check

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// unknownText returns the clause of the verdict that says what could not be evaluated, such as "38 pools
// could not be evaluated". It returns "" if there is nothing to add to the other clauses.
func (v *Verdict) unknownText() string {
	if v.unknown.hasSpecificParts() {
		return v.unknownPartsText()
	}
	if !v.unknown.mayRoll() || v.followsBrokenUnits { // No further machines may roll, or the verdict has said why.
		return ""
	}

	// The doubt is about no particular pool. The verdict names at most one missing input: the first that the
	// user should supply.
	if missing := v.unknown.firstMissing.descriptionFor(missingForAllPools); missing != "" {
		return missing
	}
	onlySizeIsUnknown := !v.unknown.lacksEssentialInput && slices.ContainsFunc(v.gatedScaleDowns, hasUnreadableSize)
	if onlySizeIsUnknown {
		return "" // The verdict already says "may scale down ..., whose new size cannot be read".
	}
	return "input is missing"
}

// unknownPartsText names the pools, changes and units whose effect is unknown. They share one predicate, as in
// "1 pool and HelmRelease prod/shop could not be evaluated", unless there is more to say about the pools.
func (v *Verdict) unknownPartsText() string {
	pools := slices.DeleteFunc(slices.Clone(v.unknown.pools), mayBeDeleted) // possibleDeletionText has the others.
	var subjects []string
	poolsClause := v.explainedPoolsText(pools)
	if poolsClause == "" {
		subjects = poolSubjects(pools, "")
	}
	if changes := v.unknown.changes; len(changes) > 0 {
		subjects = append(subjects, display.Clean(changes[0].Title()))
		if others := len(changes) - 1; others > 0 {
			subjects = append(subjects, display.Count(others, "other change"))
		}
	}
	if len(v.unknown.unrenderedUnits) == 0 {
		return display.JoinNonEmpty(", ", poolsClause, notEvaluatedText(subjects, ""))
	}

	text := display.JoinNonEmpty(", ", poolsClause, v.unrenderedUnitsText(subjects))
	if v.breaksBuild {
		text += "; the change does not build"
	}
	return text
}

// notEvaluatedText writes one clause about all subjects, or "" if there are none. The reason may be empty.
func notEvaluatedText(subjects []string, reason string) string {
	if len(subjects) == 0 {
		return ""
	}
	last := len(subjects) - 1
	subject := display.JoinNonEmpty(" and ", strings.Join(subjects[:last], ", "), subjects[last])
	return display.JoinNonEmpty(": ", subject+" could not be evaluated", reason)
}

// possibleDeletionText returns a clause such as "may delete 8 machines in 2 pools", or "".
func (v *Verdict) possibleDeletionText(describePools func([]rollout.Rollout) string) string {
	pools := lists.Filter(v.unknown.pools, mayBeDeleted)
	if len(pools) == 0 {
		return ""
	}
	return "may delete " + describePools(pools)
}

// explainedPoolsText returns a clause that says why pools are unknown, or "" if the verdict gives no reason.
func (v *Verdict) explainedPoolsText(pools []rollout.Rollout) string {
	if v.onlyControllerMakesPoolsUnknown() {
		return "the change of the controller " + v.changedControllers[0] + " may roll " + display.Count(len(pools), "pool")
	}
	if reason := v.unknown.firstMissing.descriptionFor(missingForPool); reason != "" && v.quotesPoolReason() {
		return notEvaluatedText(poolSubjects(pools, ""), reason)
	}
	return ""
}

// onlyControllerMakesPoolsUnknown reports whether pools are unknown only because the change upgrades one
// controller, such as a Cluster API provider, whose new version may replace machines.
func (v *Verdict) onlyControllerMakesPoolsUnknown() bool {
	if len(v.changedControllers) != 1 || len(v.unknown.pools) == 0 {
		return false
	}
	if missing := v.unknown.firstMissing; missing.scope == missingForUnit || missing.note.ID != unevaluatedChangeNoteID {
		return false // The user is asked to supply some input, so the verdict must not blame the controller.
	}

	for _, r := range v.unknown.pools {
		dependsOnController := r.Upgrade != ""
		if !dependsOnController || mayBeDeleted(r) {
			return false
		}
	}
	return true
}

// unevaluatedChangeNoteID marks a note about a change whose effect is unknown, as opposed to missing input.
const unevaluatedChangeNoteID = "unaccounted"

// unknownPoolTexts counts the pools, those that may be deleted first. The suffix follows each noun, as in
// "2 pools without machines could not be evaluated".
func unknownPoolTexts(pools []rollout.Rollout, suffix string) []string {
	var parts []string
	for _, subject := range slices.Backward(poolSubjects(lists.Filter(pools, mayBeDeleted), suffix)) {
		parts = append(parts, subject+" may be deleted")
	}
	if others := slices.DeleteFunc(slices.Clone(pools), mayBeDeleted); len(others) > 0 {
		parts = append(parts, notEvaluatedText(poolSubjects(others, suffix), ""))
	}
	return parts
}

// poolSubjects counts the pools and names the whole clusters, as in "2 pools" and "the whole Cluster prod/shop".
func poolSubjects(pools []rollout.Rollout, suffix string) []string {
	return lists.Map(lists.GroupBy(pools, rollout.Rollout.IsCluster), func(same []rollout.Rollout) string {
		if same[0].IsCluster() {
			return wholeClustersText(same)
		}
		return display.Count(len(same), "pool") + suffix
	})
}

// unrenderedUnitsText adds to the unevaluated subjects the unit, such as a HelmRelease, that the user is told to
// repair first. It counts the other units.
func (v *Verdict) unrenderedUnitsText(subjects []string) string {
	units, first := sharedUnitsOnce(v.unknown.unrenderedUnits), v.unknown.firstMissing
	if first.scope != missingForUnit {
		return display.JoinNonEmpty(", ", notEvaluatedText(subjects, ""), countByKind(units, "changed")+" could not be rendered")
	}
	text := notEvaluatedText(append(subjects, display.Clean(first.unit.title())), first.description)
	if len(units) == 1 {
		return text
	}

	i := slices.Index(units, first.unit.withoutTarget())
	others := slices.Concat(units[:i], units[i+1:])
	return text + "; " + countByKind(others, "changed") + " could not be rendered either"
}

// sharedUnitsOnce returns the units without their targets. A release that several management clusters share is
// one thing to repair, so it counts only for the first of them.
func sharedUnitsOnce(units []Unit) []Unit {
	return lists.FlatMap(lists.GroupBy(units, Unit.withoutTarget), func(same []Unit) []Unit {
		inFirstTarget := lists.Filter(same, func(u Unit) bool { return u.Target == same[0].Target })
		return lists.Map(inFirstTarget, Unit.withoutTarget)
	})
}

func (u Unit) withoutTarget() Unit {
	u.Target = ""
	return u
}

// quotesPoolReason reports whether the verdict has room for the reason why a pool is unknown.
func (v *Verdict) quotesPoolReason() bool {
	missing := v.unknown.firstMissing
	if missing.note.ID == model.RemovalNoteID {
		return false // That is the reason for another clause.
	}
	if len(v.unknown.changes) > 0 {
		return false // The pools share their clause with those changes.
	}
	return !v.knowsOfRollouts() && !missing.isShortened && len(missing.descriptionFor(missingForPool)) <= longestBriefReason
}
