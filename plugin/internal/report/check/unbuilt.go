package check

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/coverage"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
)

// brokenBuilds has the approval digests of the gaps that block a unit which does not build. The findings about
// those gaps have them in About.
type brokenBuilds map[string]bool

func brokenBuildsOf(r *evaluate.Result) brokenBuilds {
	if r.Files == nil { // Only a git base shows that the change is at fault.
		return nil
	}
	isBroken := target.UnitSet{}
	for _, g := range lists.Filter(r.Gaps, evaluate.Gap.IsBrokenBuild) {
		isBroken[g.Unit] = true
	}
	digests := brokenBuilds{}
	for _, g := range r.Gaps {
		if g.Blocks() && isBroken[g.Unit] {
			digests[g.ApprovalDigest] = true
		}
	}
	return digests
}

// cause reports whether a finding is the gate's refusal of a unit that does not build.
func (b brokenBuilds) cause(f *model.Finding) bool { return f.About != "" && b[f.About] }

// brokenUnits lists the units with which the verdict begins. It is empty unless a broken build fails the run.
func (d *Check) brokenUnits(v *Verdict) []Unit {
	if v.run.actual.Status != coverage.Failed || d.Policy().ReportOnly || !slices.ContainsFunc(v.run.actual.Findings, d.brokenBuilds.cause) {
		return nil
	}
	return sharedUnitsOnce(lists.Filter(v.unknown.unrenderedUnits, func(u Unit) bool { return u.FailsToBuild }))
}

// brokenUnitsText names the first unit that does not build, with its fault, and counts the others.
func (v *Verdict) brokenUnitsText() string {
	first, others := v.brokenUnits[0], v.brokenUnits[1:]
	text := display.JoinNonEmpty(": ", display.Clean(first.title()), shortenReason(display.Clean(first.Reason)))
	if len(others) > 0 {
		text += "; " + countByKind(others, "other") + " cannot be built either"
	}
	return text
}

// withoutBrokenUnits returns the verdict for the clauses that follow brokenUnitsText.
func (v *Verdict) withoutBrokenUnits() *Verdict {
	rest := *v
	rest.unknown.unrenderedUnits = lists.Filter(v.unknown.unrenderedUnits, func(u Unit) bool { return !u.FailsToBuild })
	if v.unknown.firstMissing.unit.FailsToBuild {
		rest.unknown.firstMissing = missingInput{scope: nothingMissing}
	}
	rest.unknown.hasFinding, rest.breaksBuild, rest.followsBrokenUnits = true, false, true
	return &rest
}

// isUnrenderable reports whether a part fails the gate, and no further input would let the plugin render it.
func isUnrenderable(g evaluate.Gap) bool {
	kinds := []render.GapKind{render.ToolNotRun, render.LimitReached, render.FolderRemoved}
	needsSeparateChanges := g.Advice.Remedy == model.Advise(render.MergeItFirst) || g.Digests.Inputs == model.IntermediateStateNoteID
	needsEdit := g.Cause == render.Broken || g.LosesSource || g.MayDeletePoolNamespace()
	return g.Blocks() && (needsEdit || needsSeparateChanges || slices.Contains(kinds, g.Kind))
}
