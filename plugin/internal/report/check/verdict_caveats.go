package check

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
)

// nothingRollsText says that nothing rolls. People merge a change on the strength of that sentence, so it
// names the most important limit of the comparison with the base, the state before the change.
func (v *Verdict) nothingRollsText() string {
	switch {
	case v.unreadParts > 0:
		return "nothing rolls in what could be read; " + display.Count(v.unreadParts, "part") + " of the input could not be read"
	case len(v.changedControllers) > 0:
		return nothingRolls + asFarAsKnown
	case v.onlyInBase > 0:
		return "nothing rolls in the input, which lacks " + display.Count(v.onlyInBase, "pool") + " of the base"
	case v.noRolloutReason == nothingExists:
		return "nothing rolls, since --base none says that nothing exists yet"
	case v.noRolloutReason == nothingDiffers:
		return "nothing rolls, since nothing differs from the base revision"
	}
	return nothingRolls
}

const (
	nothingRolls = "nothing rolls"
	asFarAsKnown = " as far as is known"
)

// Proviso returns the suffix for each statement that a Cluster or NodePool does not roll: " as far as
// is known", or "".
func (v *Verdict) Proviso() string {
	if v.unknown.mayAffectAnyPool() {
		return asFarAsKnown
	}
	return ""
}

// unreadText counts the changed files that no chart or kustomization reads. It qualifies "nothing rolls",
// because a script could apply such a file.
func (v *Verdict) unreadText() string {
	switch v.unreadFiles {
	case 0:
		return ""
	case 1:
		return "1 changed file was not read"
	}
	return display.Count(v.unreadFiles, "changed file") + " were not read"
}

// mentionsUnreadFiles reports whether the summary includes unreadText.
func (v *Verdict) mentionsUnreadFiles() bool {
	if v.knowsOfRollouts() || len(v.unpruned) > 0 || v.unknown.mayRoll() {
		return false
	}
	return v.unreadFiles > 0 && v.noRolloutReason != noPools
}

// caveats returns the remarks that end the verdict, whether or not anything rolls.
func (v *Verdict) caveats() []string {
	parts := slices.Concat(v.absentAPIs, unknownPoolTexts(v.unknown.emptyPools, " without machines"))
	alreadySaysRefused := v.refused.refusedText() != ""
	if len(v.risks.unknownFields) > 0 && !alreadySaysRefused {
		parts = append(parts, "the API server may refuse the unknown field "+display.Clean(lists.JoinAtMost(lists.Distinct(v.risks.unknownFields), 2)))
	}
	if v.scaledDown > 0 {
		parts = append(parts, "scales down by "+display.Count(v.scaledDown, "machine"))
	}
	alreadyNamesController := v.onlyControllerMakesPoolsUnknown() // as the reason why pools are unknown
	if len(v.changedControllers) == 1 && !alreadyNamesController {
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
