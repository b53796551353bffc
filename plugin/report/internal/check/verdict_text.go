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

// String is the verdict in one line. It is empty if there is nothing to tell.
func (v *Verdict) String() string {
	text := v.summary(Extent)
	if v.standing == blocked {
		text = display.Joined(": ", "not allowed", text)
	}
	if v.waived && text != "" {
		text += "; passes only because of --fail-on never"
	}
	return text
}

// lastLine names the pools while they are few: "rolls 6 machines: shop/control-plane (3), shop/md-0 (3)".
func (v *Verdict) lastLine() string {
	text := v.summary(func(list []rollout.Rollout) string {
		switch {
		case len(list) > longLane:
			return Extent(list)
		case v.standing == blocked: // the report has counted the machines twice by now
			return summed(list)
		}
		return machines(list) + ": " + summed(list)
	})
	if v.standing == blocked {
		return display.Joined(": ", "not allowed", text)
	}
	return text
}

// NextStep supplies the first thing that an unknown verdict lacks. It is empty for any other
// verdict, and once the change is approved.
func (v *Verdict) NextStep() string {
	if v.standing == allowed {
		return ""
	}
	return v.missing.step
}

// Assumption is what the verdict rests on and the input cannot show. It is empty if there is nothing.
func (v *Verdict) Assumption() string {
	if len(v.pinned) == 0 {
		return ""
	}

	pins := "the pin of " + v.pinned[0]
	if len(v.pinned) > 1 {
		pins = "the pins of " + display.Count(len(v.pinned), "pool")
	}
	return "Cluster API honors " + pins + ". No release does: it refuses or ignores the field."
}

// Guide is the address of the page for an author whom the gate blocks. It is empty for any other.
func (v *Verdict) Guide() string {
	if v.standing != blocked || v.waived {
		return ""
	}
	return project.FileURL("docs/guides/blocked.md")
}

// summary begins with what no approval lifts: a failed check or a refusal. An all-clear begins
// with whatever else fails the run.
func (v *Verdict) summary(describe func([]rollout.Rollout) string) string {
	var now []string
	if list := v.Impact[Deleted]; len(list) > 0 {
		now = append(now, "deletes "+describe(list))
	}
	if list := v.Impact[rollout.Yes]; len(list) > 0 {
		now = append(now, "rolls "+describe(list)+v.courseText())
	}
	later := ""
	if list := v.Impact[Later]; len(list) > 0 {
		later = "rolls later " + describe(list)
	}

	// The record names each incomplete check, unless the verdict has better words for its gaps.
	untold := v.record
	if v.mayRoll() {
		untold = v.record.Without(coverage.Rollouts)
	}

	parts := []string{v.refusalText()}
	switch {
	case len(now) > 0, later != "" && v.mayRoll():
		parts = slices.Concat(parts, now, []string{later, v.unknownText()})
	case v.mayRoll():
		parts = append(parts, v.mayRollText()+v.unknownText())
	case later != "":
		parts = []string{cmp.Or(v.refusalText(), v.failureText()), "nothing rolls now", later, v.unreadText()}
	case v.basis != noPools:
		parts = []string{cmp.Or(v.refusalText(), v.failureText()), v.allClear(), v.unreadText()}
		if v.unreadParts > 0 && v.standing != incomplete {
			untold = v.record.Without(coverage.Rollouts)
		}
	case v.record.Caveat() != "":
		parts = []string{cmp.Or(v.refusalText(), v.failureText())}
	}

	if v.standing == incomplete {
		parts = slices.Insert(parts, 0, untold.Caveat())
	} else {
		parts = append(parts, untold.Caveat())
	}

	parts = slices.Concat(v.failedChecks.texts, parts, v.caveats())
	if v.cannotDrain {
		parts = append(parts, "a drain cannot finish")
	}
	return display.Joined("; ", parts...)
}

// mayRollText leads to the reason for an unknown answer. It warns where the run passes all the same.
func (v *Verdict) mayRollText() string {
	switch {
	case v.standing == ungated:
		return "machines may roll, and no gate is set: "
	case v.standing == allowed:
		return "machines may roll, which is allowed: "
	case v.waived:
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
	return "the change would be refused for " + display.Joined(" and ", clusters, objects)
}

func (v *Verdict) failureText() string {
	switch {
	case v.failing > v.failedChecks.count:
		return "the change has " + display.Count(v.failing, string(v.severity))
	case v.standing == incomplete && v.record.Caveat() == "":
		return "not everything was evaluated"
	}
	return ""
}

// courseText says how the rollout would go, where that is a surprise.
func (v *Verdict) courseText() string {
	text := ""
	if v.replacements > 0 {
		text = ", with "
		if slices.ContainsFunc(v.Impact[rollout.Yes], func(r rollout.Rollout) bool { return r.Machines == nil }) {
			text += "at least "
		}
		text += display.Count(v.replacements, "replacement")
	}
	if v.cannotStart {
		text += ", but new machines would not start"
	}
	return text
}

// unknownText says what keeps the verdict from being complete.
func (v *Verdict) unknownText() string {
	var parts []string
	if pools := strings.Join(unknownPools(v.unknown, ""), ", "); pools != "" {
		parts = append(parts, display.Joined(": ", pools, v.missing.explaining(forPool)))
	}
	if len(v.unaccounted) > 0 {
		parts = append(parts, display.SomeOf(v.unaccounted, 1, evaluate.Change.Title)+" could not be evaluated")
	}
	if v.unrendered > 0 {
		text := v.unrenderedText()
		if v.breaksBuild {
			text += "; the change does not build"
		}
		parts = append(parts, text)
	}

	if !v.hasUnknownParts() && v.mayRoll() {
		return cmp.Or(v.missing.explaining(forInput), "input is missing")
	}
	return strings.Join(parts, ", ")
}

// unrenderedText tells of the first changed unit that was not rendered, and counts the others.
func (v *Verdict) unrenderedText() string {
	first := v.missing.explaining(forUnit)
	switch {
	case first == "":
		return display.Count(v.unrendered, "changed unit") + " could not be rendered"
	case v.unrendered > 1:
		return first + "; " + display.Count(v.unrendered-1, "more changed unit") + " could not be rendered"
	}
	return first
}

func unknownPools(list []rollout.Rollout, attribute string) []string {
	var parts []string
	for _, same := range lists.Groups(list, func(r rollout.Rollout) [2]bool { return [2]bool{mayBeDeleted(r), r.Kind == "Cluster"} }) {
		noun := "pool"
		if same[0].Kind == "Cluster" {
			noun = "Cluster"
		}
		if text := display.Count(len(same), noun) + attribute; mayBeDeleted(same[0]) {
			parts = slices.Insert(parts, 0, text+" may be deleted")
		} else {
			parts = append(parts, text+" could not be evaluated")
		}
	}
	return parts
}

// allClear says that nothing rolls, with the limits of that claim.
func (v *Verdict) allClear() string {
	switch {
	case v.unreadParts > 0:
		return "nothing rolls in what could be read; " + display.Count(v.unreadParts, "part") + " of the input could not"
	case len(v.controllers) > 0:
		return "nothing rolls" + asFarAsKnown
	case v.onlyInBase > 0:
		return "nothing rolls in the input, which lacks " + display.Count(v.onlyInBase, "pool") + " of the base"
	case v.basis == nothingExists:
		return "nothing rolls, since --base none says that nothing exists yet"
	case v.basis == nothingDiffers:
		return "nothing rolls, since nothing differs from the base revision"
	}
	return "nothing rolls"
}

// countsUnread reports whether the summary has an unreadText.
func (v *Verdict) countsUnread() bool {
	rollsNow := len(v.Impact[Deleted])+len(v.Impact[rollout.Yes]) > 0
	if rollsNow || v.mayRoll() {
		return false
	}
	return v.unreadFiles > 0 && v.basis != noPools
}

// unreadText follows an all-clear: a script may do anything with a file that no unit reads.
func (v *Verdict) unreadText() string {
	switch v.unreadFiles {
	case 0:
		return ""
	case 1:
		return "1 changed file was not read"
	}
	return display.Count(v.unreadFiles, "changed file") + " were not read"
}

// Proviso follows each statement that a Cluster or NodePool keeps its machines.
func (v *Verdict) Proviso() string {
	if v.mayReachAnyPool() {
		return asFarAsKnown
	}
	return ""
}

func (v *Verdict) caveats() []string {
	parts := unknownPools(v.unknownEmpty, " without machines")
	if len(v.unknownFields) > 0 && v.refusalText() == "" {
		parts = append(parts, "the API server may refuse the unknown field "+display.Clean(lists.Few(lists.Distinct(v.unknownFields), 2)))
	}
	if v.scaledDown > 0 {
		parts = append(parts, "scales down by "+display.Count(v.scaledDown, "machine"))
	}
	if len(v.controllers) == 1 {
		parts = append(parts, "the controller "+v.controllers[0]+" changes")
	} else if len(v.controllers) > 1 {
		parts = append(parts, "the controllers "+lists.Few(v.controllers, 2)+" change")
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
