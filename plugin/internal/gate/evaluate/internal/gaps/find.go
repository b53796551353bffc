package gaps

import (
	"slices"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// Find lists the gaps of both revisions. The list is complete even if the change breaks a unit.
func Find(change *pipeline.Change, classEdits []ClassEdit, machineKinds kinds.Set) (found []Gap, buildErr error) {
	f := &finder{change: change, classEdits: classEdits, machineKinds: machineKinds}
	f.poolDependencies = sync.OnceValue(f.findPoolDependencies)
	f.poolNamespaces = sync.OnceValue(func() pipeline.PoolNamespaces { return change.PoolNamespaces(machineKinds) })
	f.supportingNamespaces = sync.OnceValue(f.findSupportingNamespaces)
	f.configUses = sync.OnceValue(f.findConfigUses)
	f.copiesOfRemoved = sync.OnceValue(change.CopiesOfRemovedFiles)
	f.valueSources = sync.OnceValue(f.findValueSources)
	f.hostKinds = sync.OnceValue(f.findHostKinds)
	f.neededObjects = sync.OnceValue(func() neededObjects { return findNeededObjects(change, machineKinds) })

	f.collectFromHead()
	f.collectFromBase()
	f.collectFromIntermediateStates()
	return withoutCopiesOfListings(f.found), f.buildErr
}

// withoutCopiesOfListings omits the gaps below a listing that the delivered unit has too. A gap that blocks is omitted
// only if the original blocks.
func withoutCopiesOfListings(found []Gap) []Gap {
	if !slices.ContainsFunc(found, func(g Gap) bool { return g.Unit.CopyOf != nil }) {
		return found
	}
	byUnit := map[*target.Unit][]Gap{}
	for _, g := range found {
		byUnit[g.Unit] = append(byUnit[g.Unit], g)
	}
	return slices.DeleteFunc(found, func(g Gap) bool {
		return slices.ContainsFunc(byUnit[g.Unit.CopyOf], func(original Gap) bool {
			return original.Reason == g.Reason && original.Detail == g.Detail && (original.Blocks() || !g.Blocks())
		})
	})
}

// finder collects the gaps of one change. Its function fields compute their results when first
// needed.
type finder struct {
	change       *pipeline.Change
	classEdits   []ClassEdit
	machineKinds kinds.Set
	// poolDependencies are the ConfigMaps and Secrets that pools depend on.
	poolDependencies     func() []model.Reference
	poolNamespaces       func() pipeline.PoolNamespaces
	supportingNamespaces func() pipeline.PoolNamespaces
	configUses           func() []configUse
	// neededObjects also says which ConfigMaps and Namespaces of pools git does not deliver.
	neededObjects func() neededObjects
	// valueSources are the ConfigMaps and Secrets from which units with machines take values.
	valueSources func() []valueSource
	// hostKinds are kinds such as BareMetalHost, if a pool uses their provider.
	hostKinds       func() []model.GroupKind
	copiesOfRemoved func() map[string][]string
	// hasOnlyUnusedEdits caches the comparison of an ApplicationSet, which may have a gap for each folder.
	hasOnlyUnusedEdits manifest.Memo[*target.Unit, bool]
	appSetChanges      manifest.Memo[*target.Unit, apply.AppSetChange]
	appSetRisks        manifest.Memo[*target.Unit, gapRisks]
	found              []Gap
	// buildErr is the error for the first unit that the change breaks.
	buildErr error
}

func (f *finder) collectFromHead() {
	candidateGaps := f.change.CandidateGaps()
	for _, u := range f.change.Units.Head {
		if !u.SelectedOnEitherSide() { // The user has not selected it.
			continue
		}
		// Skip a folder that the change takes out of `resources`. A file that its kustomization.yaml does not
		// list (NotApplied) is kept, because its gap is what tells the user so.
		onlyBaseAppliesIt := u.Undelivered && !u.NotApplied
		if onlyBaseAppliesIt {
			continue
		}
		gaps := u.Gaps
		if !f.change.Live { // add the gaps that only the comparison of both revisions shows
			gaps = slices.Concat(gaps, apply.TransitionGaps(u), apply.HelmGaps(u), apply.HelmSwitchGaps(u), candidateGaps[u])
		}
		for _, gap := range gaps {
			f.addHeadGap(u, gap)
		}
		f.addStops(u) // faults that keep Flux from applying the unit
	}
}

// collectFromBase records the gaps of the base, after those of the head. It skips a unit that already fails the gate
// in the head, by itself or through a parent that was not built, so that one change needs only one approval.
func (f *finder) collectFromBase() {
	blocked := target.UnitSet{}
	for _, g := range f.found {
		if g.Blocks() {
			blocked[g.Unit] = true
		}
	}
	for _, u := range target.DeliveredUnits(f.change.Units.Base) {
		inHead, unbuiltParent := target.Counterpart(u), target.UnbuiltParentInOtherRevision(u)
		alreadyBlocked := blocked[inHead] || blocked[unbuiltParent]
		if u.SelectedOnEitherSide() && !f.isAssumedToStay(u) && !alreadyBlocked {
			f.addBaseGaps(u)
			f.addHiddenDependency(u)
		}
	}
}

// collectFromIntermediateStates adds the states between base and head that could not be rendered. It runs last, so
// that a unit which fails the gate anyway keeps its one approval.
func (f *finder) collectFromIntermediateStates() {
	for _, state := range f.change.UnrenderedStates {
		u := state.Unit
		gap := render.Gap{
			Position: u.Position(), Cause: render.MattersIfChanged, Bounds: state.Gap.Bounds, Excluded: u.Excluded || state.Gap.Excluded,
			Reason:  "it can sync with only some of its edits, and that state could not be rendered: " + state.Gap.Reason,
			Advice:  render.FinalAdvice(model.Advise(apply.StepsAdvice)),
			Digests: render.GapDigests{Inputs: model.IntermediateStateNoteID},
		}
		coversIt := func(g Gap) bool {
			isRepetition := g.Reason == gap.Reason && g.Extent == gap.Extent
			return g.Unit.IsVersionOf(u) && (g.Blocks() || isRepetition)
		}
		if u.SelectedOnEitherSide() && !slices.ContainsFunc(f.found, coversIt) {
			f.addHeadGap(u, gap)
		}
	}
}

// isAssumedToStay reports whether a plain file of the base is missing from an input that may be partial.
// With `check -f one.yaml --base all/`, the other files are not deleted, unless --prune says so.
func (f *finder) isAssumedToStay(u *target.Unit) bool {
	if f.change.ComparesRevisions() || f.change.Prune {
		return false
	}
	return u.IsRemoved() && !u.IsControllerManaged()
}

// add decides whether a gap passes, and records it.
//
// The user may have excluded the gap with --unrelated. If it affects pools all the same, as by changing a
// ConfigMap that one uses, RefuteByEdit ends that exclusion. That may reword the gap, so the caller passes
// describe instead of a finished message.
func (f *finder) add(g Gap, describe func(render.Gap) string) {
	g.risks = f.risksOf(g)
	refutation := f.whyNotUnrelated(g)
	if refutation != "" || g.risks.blocksDespiteUnrelated {
		g.Gap = g.Unit.RefuteByEdit(g.Gap)
	}
	g.Message = describe(g.Gap)

	facts := f.factsOf(g)
	decided, why := facts.disposition()
	g.Passes, g.Why = decided != unaccounted, why
	g.passesOnlyByOutput = facts.passesOnlyByOutput()
	g.Excluded = decided == excluded
	if refutation != "" && !g.risks.blocksDespiteUnrelated {
		g.Message += "; " + refutation
	}
	if g.Blocks() && g.risks.exist() {
		g.Message += g.risks.describe()
		g.Advice = adviceForRisks(g)
	} else if folder, found := ignorableFolder(g); found {
		g.Advice = folder.Advice(g.Gap)
	}
	f.found = append(f.found, f.withDigestsOfAppSet(g))
}
