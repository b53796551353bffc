package check

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/display"
)

// unknownText returns the clause of the verdict that says what could not be evaluated, such as "38 pools
// could not be evaluated". It returns "" if there is nothing to add to the other clauses.
func (v *Verdict) unknownText() string {
	if v.unknown.hasSpecificParts() {
		return display.JoinNonEmpty(", ", joinUnevaluated(v.unknownPoolsText(), v.unevaluatedChangesText()), v.unrenderedUnitsText())
	}
	if !v.unknown.mayRoll() { // No further machines may roll.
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

const notEvaluated = " could not be evaluated"

// joinUnevaluated writes "1 pool and HelmRelease clusters/tools could not be evaluated" for two clauses that end alike.
func joinUnevaluated(pools, changes string) string {
	if subject, endsAlike := strings.CutSuffix(pools, notEvaluated); endsAlike && changes != "" {
		return subject + " and " + changes
	}
	return display.JoinNonEmpty(", ", pools, changes)
}

// possibleDeletionText returns a clause such as "may delete 8 machines in 2 pools", or "".
func (v *Verdict) possibleDeletionText(describePools func([]rollout.Rollout) string) string {
	pools := lists.Filter(v.unknown.pools, mayBeDeleted)
	if len(pools) == 0 {
		return ""
	}
	return "may delete " + describePools(pools)
}

// unknownPoolsText leaves out the pools of possibleDeletionText.
func (v *Verdict) unknownPoolsText() string {
	pools := slices.DeleteFunc(slices.Clone(v.unknown.pools), mayBeDeleted)
	if len(pools) == 0 {
		return ""
	}
	if v.onlyControllerMakesPoolsUnknown() {
		return "the change of the controller " + v.changedControllers[0] + " may roll " + display.Count(len(pools), "pool")
	}

	counts := strings.Join(unknownPoolTexts(pools, ""), ", ")
	if v.quotesPoolReason() {
		return display.JoinNonEmpty(": ", counts, v.unknown.firstMissing.descriptionFor(missingForPool))
	}
	return counts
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
	type category struct{ mayBeDeleted, wholeCluster bool }
	categoryOf := func(r rollout.Rollout) category {
		return category{mayBeDeleted: mayBeDeleted(r), wholeCluster: r.IsCluster()}
	}

	var parts []string
	for _, same := range lists.GroupBy(pools, categoryOf) {
		subject := display.Count(len(same), "pool") + suffix
		if same[0].IsCluster() {
			subject = wholeClustersText(same)
		}
		if mayBeDeleted(same[0]) {
			parts = slices.Insert(parts, 0, subject+" may be deleted")
		} else {
			parts = append(parts, subject+notEvaluated)
		}
	}
	return parts
}

func (v *Verdict) unevaluatedChangesText() string {
	if len(v.unknown.changes) == 0 {
		return ""
	}
	return display.SomeOf(v.unknown.changes, 1, evaluate.Change.Title) + notEvaluated
}

func (v *Verdict) unrenderedUnitsText() string {
	if len(v.unknown.unrenderedUnits) == 0 {
		return ""
	}
	text := nameFirstUnrendered(v.unknown.unrenderedUnits, v.unknown.firstMissing)
	if v.breaksBuild {
		text += "; the change does not build"
	}
	return text
}

// nameFirstUnrendered names the unit, such as a HelmRelease, that the user is told to repair first, and
// counts the others.
func nameFirstUnrendered(units []Unit, first missingInput) string {
	units = sharedUnitsOnce(units)
	if first.scope != missingForUnit {
		return countByKind(units, "changed") + " could not be rendered"
	}
	if len(units) == 1 {
		return first.description
	}

	i := slices.Index(units, first.unit.withoutTarget())
	others := slices.Concat(units[:i], units[i+1:])
	return first.description + "; " + countByKind(others, "changed") + " could not be rendered either"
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
	return !v.knowsOfRollouts() && !missing.isShortened && len(missing.descriptionFor(missingForPool)) <= longestBriefReason
}
