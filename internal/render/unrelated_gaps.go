package render

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// setGapExclusion applies --ignore and --unrelated to a part of a unit that could not be rendered, such as
// a remote chart. --unrelated claims that the part makes no machines, which the available files may refute:
//
//	           flag is given                   flag is not given
//	plausible  the gap is excluded             the advice may propose the flag
//	refuted    the advice says why that fails  the advice does not mention the flag
func (g *Graph) setGapExclusion(u *Unit, gap *Gap) {
	// A chart that nothing installs is discovered through its templates. Any other unit
	// reads its files whatever --ignore says.
	ignored := u.Kind == string(discover.Chart) && gap.File != "" && g.Ignored(gap.File)
	if ignored || u.exclusion == byIgnore {
		gap.addUnrelatedAdvice(u)
		gap.Excluded = true
		return
	}

	if gap.kustomize.failedBuild {
		gap.Advice.Remedy += u.ignoreAdvice()
	}
	gap.addUnrelatedAdvice(u)

	isClaimed := u.Excluded || g.IsUnrelated(gap.Name)
	refutation := u.whyClaimFails(gap)
	isRefuted := refutation != noNote
	switch {
	case isClaimed && !isRefuted:
		gap.Excluded = true
	case isRefuted && (isClaimed || u.exclusion == claimRefuted):
		gap.rejectUnrelated(refutation)
	case isRefuted, !u.mayOfferUnrelated(gap):
		gap.rejectUnrelated(noNote)
	}
}

// The notes for a claim that does not hold.
const (
	showsPoolsNote   = "; --unrelated has no effect here, because the files show that pools are involved"
	leadsToPoolsNote = "; --unrelated has no effect here, because the Flux or Argo CD objects in the output may contain pools"
	unbuiltNote      = "; --unrelated has no effect here, because the build fails"
	abovePoolsNote   = "; --unrelated has no effect here, because the missing part may edit objects that define pools"
	lostTargetNote   = "; --unrelated has no effect here, because the change removes the target of a patch from this repository"
	noNote           = ""
)

// whyClaimFails returns the note for a gap that --unrelated cannot excuse, or noNote.
func (u *Unit) whyClaimFails(gap *Gap) string {
	switch {
	case u.isAddOnBesidePools(gap):
		return noNote
	case u.ShowsPools():
		return u.refutationNote()
	case u.node.hasFailedBuild():
		return unbuiltNote
	case gap.editsOtherObjects() && (u.LeadsToPools() || u.node.descendantValuesShowMachines()):
		return abovePoolsNote
	case u.Kind == manifest.ApplicationSet.Kind && u.LeadsToPools(): // it may generate more of them
		return leadsToPoolsNote
	}
	return noNote
}

func (u *Unit) refutationNote() string {
	if u.lostPools().any() {
		return leadsToPoolsNote
	}
	return showsPoolsNote
}

// mayOfferUnrelated reports whether a report may propose the flag for a gap that it would excuse.
func (u *Unit) mayOfferUnrelated(gap *Gap) bool {
	if u.ValuesShowMachines() {
		return false
	}
	return u.isAddOnBesidePools(gap) || !u.LeadsToPools()
}

// isAddOnBesidePools is true, for example, for a remote chart under helmCharts in a kustomization whose own
// pools are all rendered. Those pools say nothing about the chart.
func (u *Unit) isAddOnBesidePools(gap *Gap) bool {
	return u.node.isSeparatePart(gap) && u.poolEvidence() != unrenderedPools && !u.node.hasFailedBuild()
}

// isSeparatePart reports whether a gap is a chart or generator with its own name, which names no file
// with pools.
func (n *node) isSeparatePart(gap *Gap) bool {
	switch {
	case gap.Name == "":
		return false
	case gap.editsOtherObjects(), gap.Kind == ResourceOmitted:
		return false
	}
	return !slices.ContainsFunc(gap.MayRead.Files, n.fileShowsPools)
}

func (gap *Gap) addUnrelatedAdvice(u *Unit) {
	// The flag can name a part by itself, as it must if the rest of the unit has pools.
	isNamedPart := gap.Name != "" && gap.Cause != MattersIfChanged && (gap.kustomize.omitted || len(u.Objects) > 0)

	if isNamedPart {
		gap.Advice.proposeUnrelated("unrendered part")
	} else {
		gap.Advice.proposeUnrelated(kindName(u.ID))
	}
}

// rejectUnrelated ends the exclusion of a gap, and replaces the proposal of --unrelated by note.
func (gap *Gap) rejectUnrelated(note string) {
	gap.Excluded = false
	gap.Advice.withdrawUnrelated(note)
}

// ignoreAdvice proposes --ignore for a unit that does not build, unless that would hide pools.
func (u *Unit) ignoreAdvice() string {
	if u.LeadsToPools() {
		return ""
	}
	return orIgnoreIt
}

// ReviewAdvice returns the advice for a gap that is found after rendering.
func (u *Unit) ReviewAdvice() string {
	if u.LeadsToPools() || u.ValuesShowMachines() {
		return ReviewIt
	}
	return ReviewIt + orMarkUnrelated(kindName(u.ID))
}
