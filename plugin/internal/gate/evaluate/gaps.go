package evaluate

import (
	"fmt"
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
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/delivered"
)

// This file finds the gaps: the parts of units that could not be rendered, such as a remote base without
// --fetch. It compares the gaps of each unit with those of its OtherSide, the same unit in the base or head:
//
//	In the base  In the head   Result
//	?ref=v1      ?ref=v1       an unchanged gap, which matters only if a ClusterClass changes or
//	                           its objects may be deleted
//	?ref=v1      ?ref=v2       a changed gap of the head
//	?ref=v1      no such entry a changed gap of the base, whose objects may be pruned
//	it builds    it is broken  an error, because Flux or Argo CD would fail too (FailsForReal)
//
// gap_rules.go decides whether a gap passes. Latent gaps, which have the cause MattersIfChanged, are in
// units that do render; latent.go decides whether they count at all.

// Gap is a part of the input that was not rendered.
type Gap struct {
	render.Gap
	Unit *target.Unit
	// Message names the unit and the reason.
	Message string
	// Changed is true unless the part is known to be as it was.
	Changed bool
	// InBase is true for a part that only the base has.
	InBase bool
	// Disposition and Why say whether and why the part's change passes. They mean nothing for an
	// unchanged part that no class edit affects.
	Disposition Disposition
	Why         string

	// passesOnlyByOutput is true if the part passes only because its templates can produce nothing
	// machine-related.
	passesOnlyByOutput bool
	approvalDigest     string
	// classEdits are the edits of ClusterClasses whose Clusters the part may contain.
	classEdits []pipeline.ClassEdit
}

// Blocks reports whether the part may roll machines, so that a gate must fail.
func (g Gap) Blocks() bool { return g.Disposition == Unaccounted }

// Causes reports whether a finding is the gate's refusal of this gap.
func (g Gap) Causes(f *model.Finding) bool { return g.Blocks() && f.About == g.approvalDigest }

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

// findGaps lists the gaps of both sides. The list is complete even if the change breaks a unit.
func findGaps(change *pipeline.Change, machineKinds []kinds.Link) (found []Gap, buildErr error) {
	f := &gapFinder{change: change, classEdits: change.ClassEdits(), machineKinds: machineKinds}
	f.poolDependencies = sync.OnceValue(f.findPoolDependencies)
	f.copiesOfRemoved = sync.OnceValue(change.CopiesOfRemovedFiles)
	f.valueSources = sync.OnceValue(f.findValueSources)
	f.hostKinds = sync.OnceValue(f.findHostKinds)

	for _, u := range change.Units.Head {
		if !u.SelectedOnEitherSide() {
			continue
		}
		if u.Undelivered && !u.NotApplied { // only the base delivers these files
			continue
		}
		gaps := u.Gaps
		if !change.Live { // add the gaps that only the comparison of both sides shows
			gaps = slices.Concat(gaps, apply.TransitionGaps(u), apply.HelmGaps(u))
		}
		for _, gap := range gaps {
			f.addHeadGap(u, gap)
		}
		f.addStops(u) // faults that keep Flux from applying the unit
	}

	// Add the gaps of the base, unless the head already fails the gate for the same unit or for its
	// unbuilt parent.
	blocked := unitSet{}
	for _, g := range f.found {
		if g.Blocks() {
			blocked[g.Unit] = true
		}
	}
	for _, u := range target.DeliveredUnits(change.Units.Base) {
		alreadyBlocked := blocked[target.Counterpart(u)] || blocked[target.HiddenBy(u)]
		if u.SelectedOnEitherSide() && !f.isAssumedToStay(u) && !alreadyBlocked {
			f.addBaseGaps(u)
		}
	}
	return f.found, f.buildErr
}

// recordError keeps only the first error.
func (f *gapFinder) recordError(err error) {
	if f.buildErr == nil {
		f.buildErr = err
	}
}

// isAssumedToStay reports whether a file of the base is missing from an input that may be partial.
func (f *gapFinder) isAssumedToStay(u *target.Unit) bool {
	if f.change.ComparesRevisions() || f.change.Prune {
		return false
	}
	return !inBothRevisions(u) && !isControllerManaged(u)
}

// addHeadGap adds a gap of the head, unless it is latent and cannot hide a change of machines.
func (f *gapFinder) addHeadGap(u *target.Unit, gap render.Gap) {
	g := Gap{Gap: gap, Unit: u, Changed: f.gapChanged(u, gap), approvalDigest: gapApprovalDigest(u, gap)}
	if rendersDespite(gap) && !g.Changed {
		return
	}
	if rendersDespite(gap) && !f.hidesMachineChange(u, gap) {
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
		if edit.Target.Contains(u.Target) || u.Target.Contains(edit.Target) {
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

func classDigests(edits []pipeline.ClassEdit) []string {
	return lists.SortedUnique(lists.Map(edits, func(edit pipeline.ClassEdit) string { return edit.Digest }))
}

func (f *gapFinder) gapChanged(u *target.Unit, gap render.Gap) bool {
	if f.change.IsAlreadyApplied != nil && f.change.IsAlreadyApplied(u.Unit) {
		return false
	}
	return !hasEqualGap(u.OtherSide, gap) && !isUnchangedBrokenFolder(u, gap)
}

// isUnchangedBrokenFolder reports whether a folder that nothing delivers is built for the first time,
// only because the unit around it is removed.
func isUnchangedBrokenFolder(u *target.Unit, gap render.Gap) bool {
	if isControllerManaged(u) || u.Changed() {
		return false
	}
	return u.OtherSide.NotApplied && gap.Cause.FailsForReal()
}

// addBaseGaps adds the gaps that only the base has: their objects may be deleted or changed.
func (f *gapFinder) addBaseGaps(u *target.Unit) {
	for _, gap := range u.Gaps {
		if hasEqualGap(u.OtherSide, gap) {
			continue
		}
		if rendersDespite(gap) && !f.baseHidesMachineChange(u, gap) {
			continue
		}
		describe := func(gap render.Gap) string { return pipeline.DescribeGap(u.Unit, gap) + " (in the base)" }
		switch {
		case !inBothRevisions(u) && isControllerManaged(u) && target.HiddenBy(u) == nil:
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

// add decides whether a gap passes, and records it. Its reason changes if the edit refutes --unrelated,
// so describe writes its message only after that is decided.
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

func hasEqualGap(u *target.Unit, gap render.Gap) bool {
	return u != nil && slices.ContainsFunc(u.Gaps, gap.Equal)
}

// gapApprovalDigest returns the digest that an approval of the gap stores: the digest of the unit's
// inputs (u.ApprovalDigest), plus whatever else the gap depends on. It must not change, since users have
// stored it.
func gapApprovalDigest(u *target.Unit, gap render.Gap) string {
	switch {
	case u.Kind == string(discover.Helmfile): // stored approvals used the unit's digest as that of the gap
		return manifest.Hash(u.ApprovalDigest, u.ApprovalDigest)
	case !isControllerManaged(u):
		return manifest.Hash(u.ApprovalDigest, gap.Digests.Inputs)
	case !u.DeletionRisk.IsZero():
		return manifest.Hash(u.ApprovalDigest, u.DeletionRisk.Key())
	case !hasEqualGap(u, gap): // the gap comes from the comparison, not from rendering
		return manifest.Hash(u.ApprovalDigest, gap.Digests.Inputs, fmt.Sprint(u.Revisions))
	}
	return u.ApprovalDigest
}

// baseApprovalDigest returns the approval digest for a unit of the base. For a removal it omits the old
// inputs, which a preflight inside the cluster does not have.
func baseApprovalDigest(u *target.Unit) string {
	if !inBothRevisions(u) {
		return manifest.Hash("removed", u.Key())
	}
	return manifest.Hash(u.ApprovalDigest, u.OtherSide.ApprovalDigest)
}

// isFatal reports whether a gap ends the run with an error, because this change causes it, and not the
// state of the repository.
func (f *gapFinder) isFatal(g Gap) bool {
	u := g.Unit
	switch {
	case g.Excluded, rendersDespite(g.Gap):
		return false
	case f.change.Strict && u.Kind == string(discover.Kustomize):
		return true
	case g.Cause == render.NamelessObject && f.userNamed(g.File): // a named file has an object without a name
		return true
	case !g.Changed:
		return false
	case inBothRevisions(u) && u.File+u.Name != "": // the base has the unit: fatal only if it built there
		return g.Cause.FailsForReal() && !slices.ContainsFunc(u.OtherSide.Gaps, func(old render.Gap) bool { return old.Cause.Fails() })
	case g.Cause.FailsForReal() && f.hidesDefinition(u):
		return true
	}
	return pipeline.IsFatalGap(u.Unit, g.Gap)
}

// hidesDefinition reports whether a unit of the head is a broken folder that defined a unit of the base.
func (f *gapFinder) hidesDefinition(u *target.Unit) bool {
	if !u.FailsToBuild() {
		return false
	}
	return slices.ContainsFunc(f.change.Units.Base, func(old *target.Unit) bool { return u.HidesDefinition(old.Unit) })
}

// errorFor returns the error for a fatal gap, and adds whether the change breaks an existing unit.
func (f *gapFinder) errorFor(u *target.Unit, gap render.Gap) error {
	err := pipeline.Fault(u.Unit, gap)
	existed := inBothRevisions(u) || f.hidesDefinition(u)
	if existed && gap.Cause.FailsForReal() {
		err.Problem += "; the change does not build"
	}
	if f.mayBeTemplateFolder(u) {
		err.Problem += "; " + ignoreUndelivered(u.Name)
	}
	return err
}

// mayBeTemplateFolder reports whether a kustomization that defines no unit lies outside of all Flux
// and Argo CD objects, in a repository that has some.
func (f *gapFinder) mayBeTemplateFolder(u *target.Unit) bool {
	if u.Kind != string(discover.Kustomize) || u.Name == "." || u.Content.Has(manifest.Definitions) {
		return false
	}
	if f.hidesDefinition(u) {
		return false
	}
	return slices.ContainsFunc(f.change.Units.Head, func(other *target.Unit) bool { return isControllerManaged(other) })
}

func (f *gapFinder) userNamed(file string) bool {
	return f.change.IsNamedFile != nil && f.change.IsNamedFile(file)
}

// unitSet is a set of units of the head.
type unitSet map[*target.Unit]bool

// findUnitsWithoutOutput returns the units that fail the gate and have no output at all.
func findUnitsWithoutOutput(gaps []Gap) delivered.UnitsWithoutOutput {
	out := delivered.UnitsWithoutOutput{}
	for _, g := range gaps {
		hasNoOutput := !rendersDespite(g.Gap) && len(g.Unit.Objects) == 0
		if g.Blocks() && hasNoOutput {
			out[g.Unit] = true
		}
	}
	return out
}
