package evaluate

import (
	"slices"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// This file finds the gaps: the parts of a Kustomization, HelmRelease or other unit that could not be
// rendered. Without --fetch, the remote base in this kustomization is one:
//
//	resources:
//	- https://git.example.com/team/addons//base?ref=v1
//
// Its objects cannot be compared, so the gaps of the two revisions are compared instead:
//
//	Base      Head      Result
//	?ref=v1   ?ref=v1   an unchanged gap, which normally passes
//	?ref=v1   ?ref=v2   a changed gap of the head, which normally needs an approval
//	?ref=v1   no entry  a changed gap of the base, whose objects may be pruned

// findGaps lists the gaps of both revisions. The list is complete even if the change breaks a unit.
func findGaps(change *pipeline.Change, machineKinds []kinds.Link) (found []Gap, buildErr error) {
	f := &gapFinder{change: change, classEdits: change.ClassEdits(), machineKinds: machineKinds}
	f.poolDependencies = sync.OnceValue(f.findPoolDependencies)
	f.copiesOfRemoved = sync.OnceValue(change.CopiesOfRemovedFiles)
	f.valueSources = sync.OnceValue(f.findValueSources)
	f.hostKinds = sync.OnceValue(f.findHostKinds)

	f.collectFromHead()
	f.collectFromBase()
	return f.found, f.buildErr
}

// gapFinder collects the gaps of one change. Its function fields compute their results when first
// needed.
type gapFinder struct {
	change       *pipeline.Change
	classEdits   []pipeline.ClassEdit
	machineKinds []kinds.Link
	// poolDependencies are the ConfigMaps, Secrets and Namespaces that pools depend on.
	poolDependencies func() []model.Reference
	// valueSources are the ConfigMaps and Secrets from which units with machines take values.
	valueSources    func() []valueSource
	hostKinds       func() []model.GroupKind
	copiesOfRemoved func() map[string][]string
	found           []Gap
	// buildErr is the error for the first unit that the change breaks.
	buildErr error
}

func (f *gapFinder) collectFromHead() {
	for _, u := range f.change.Units.Head {
		if !u.SelectedOnEitherSide() {
			continue
		}
		onlyBaseAppliesIt := u.Undelivered && !u.NotApplied
		if onlyBaseAppliesIt {
			continue
		}
		gaps := u.Gaps
		if !f.change.Live { // add the gaps that only the comparison of both revisions shows
			gaps = slices.Concat(gaps, apply.TransitionGaps(u), apply.HelmGaps(u))
		}
		for _, gap := range gaps {
			f.addHeadGap(u, gap)
		}
		f.addStops(u) // faults that keep Flux from applying the unit
	}
}

// collectFromBase runs second. It skips a unit that already fails the gate in the head, by itself or
// through a parent that was not built, so that one change needs only one approval.
func (f *gapFinder) collectFromBase() {
	blocked := unitSet{}
	for _, g := range f.found {
		if g.Blocks() {
			blocked[g.Unit] = true
		}
	}
	for _, u := range target.DeliveredUnits(f.change.Units.Base) {
		inHead, unbuiltParent := target.Counterpart(u), target.HiddenBy(u)
		alreadyBlocked := blocked[inHead] || blocked[unbuiltParent]
		if u.SelectedOnEitherSide() && !f.isAssumedToStay(u) && !alreadyBlocked {
			f.addBaseGaps(u)
		}
	}
}

// isAssumedToStay reports whether a file of the base is missing from an input that may be partial.
func (f *gapFinder) isAssumedToStay(u *target.Unit) bool {
	if f.change.ComparesRevisions() || f.change.Prune {
		return false
	}
	return isRemovedUnit(u) && !isControllerManaged(u)
}

// addHeadGap adds a gap of the head, unless its unit still renders and it hides no change of machines.
func (f *gapFinder) addHeadGap(u *target.Unit, gap render.Gap) {
	g := Gap{Gap: gap, Unit: u, Changed: f.gapChanged(u, gap), approvalDigest: gapApprovalDigest(u, gap)}
	if rendersDespite(gap) && (!g.Changed || !f.hidesMachineChange(u, gap)) {
		return
	}

	if f.isFatal(g) {
		f.recordError(f.errorFor(u, gap))
	}
	whyItMatters := "" // for a part that the change does not edit
	if !u.DeletionRisk.IsZero() && !g.Changed {
		g.Changed = true
		whyItMatters = "; its objects may be deleted: " + u.DeletionRisk.String()
	}

	// The gap may contain Clusters of an edited ClusterClass.
	for _, edit := range f.classEdits {
		if mayBeSameTarget(edit.Target, u.Target) {
			g.classEdits = append(g.classEdits, edit)
		}
	}
	if len(g.classEdits) > 0 { // another edit of the class needs another approval
		g.approvalDigest = manifest.Hash(append(classDigests(g.classEdits), g.approvalDigest)...)
	}
	if len(g.classEdits) > 0 && !g.Changed {
		whyItMatters = "; its output may contain Clusters that use a ClusterClass which this change edits"
	}
	f.add(g, func(gap render.Gap) string { return pipeline.DescribeGap(u.Unit, gap) + whyItMatters })
}

func (f *gapFinder) gapChanged(u *target.Unit, gap render.Gap) bool {
	if f.change.IsAlreadyApplied != nil && f.change.IsAlreadyApplied(u.Unit) {
		return false
	}
	return !hasEqualGap(baseVersionOf(u), gap) && !isUnchangedBrokenFolder(u, gap)
}

// isUnchangedBrokenFolder reports whether a folder that nothing delivers is built for the first time,
// only because the unit around it is removed.
func isUnchangedBrokenFolder(u *target.Unit, gap render.Gap) bool {
	if isControllerManaged(u) || u.Changed() {
		return false
	}
	return baseVersionOf(u).NotApplied && gap.Cause.FailsForReal()
}

// addBaseGaps adds the gaps that only the base has: their objects may be deleted or changed.
func (f *gapFinder) addBaseGaps(u *target.Unit) {
	for _, gap := range u.Gaps {
		if hasEqualGap(headVersionOf(u), gap) {
			continue
		}
		if rendersDespite(gap) && !f.baseHidesMachineChange(u, gap) {
			continue
		}
		describe := func(gap render.Gap) string { return pipeline.DescribeGap(u.Unit, gap) + " (in the base)" }
		switch {
		case isRemovedUnit(u) && isControllerManaged(u) && target.HiddenBy(u) == nil:
			describe = func(gap render.Gap) string {
				return u.String() + " is removed, and the objects that it applied are unknown, because it was not rendered: " + gap.Reason
			}
		case f.removesTemplate(u, gap):
			gap.Kind = render.OrdinaryGap // the rules for an edited template do not apply to a removed one
			gap.Reason = "a template file is removed, and it is unknown which objects the file produced"
			gap.Advice.SetText(u.ReviewAdvice())
			describe = func(gap render.Gap) string { return pipeline.DescribeGap(u.Unit, gap) }
		}
		f.add(Gap{Gap: gap, Unit: u, Changed: true, InBase: true, approvalDigest: baseApprovalDigest(u)}, describe)
	}
}

// removesTemplate reports whether a gap of the base is an unrendered template file that the head lacks.
func (f *gapFinder) removesTemplate(u *target.Unit, gap render.Gap) bool {
	if gap.Kind != render.TemplateNotReached && u.Kind != string(discover.Template) {
		return false
	}
	file, changed := f.change.Files[f.change.WithoutRevision(gap.File)]
	return changed && !file.InHead()
}

// add decides whether a gap passes, and records it. The user may have excluded it with --unrelated.
// If it affects pools all the same, the exclusion ends, and the gap may get another Reason. So its message is
// written only then, by describe.
func (f *gapFinder) add(g Gap, describe func(render.Gap) string) {
	refutation := ""
	if why := f.whyNotUnrelated(g); why != "" {
		g.Gap = g.Unit.RefuteByEdit(g.Gap)
		refutation = "; " + why
	}
	g.Message = describe(g.Gap) + refutation

	facts := f.factsOf(g)
	g.Disposition, g.Why = facts.disposition()
	g.passesOnlyByOutput = facts.passesOnlyByOutput()
	g.Excluded = g.Disposition == Excluded
	if name, found := f.poolNamespaceIn(g.Gap); found && g.Disposition == Unaccounted {
		g.Message += "; its output may include the Namespace " + name + ", and deleting that Namespace would delete the pools in it"
	}
	f.found = append(f.found, g)
}
