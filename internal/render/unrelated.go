package render

import (
	"slices"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// --ignore always excludes a unit. --unrelated only claims that a unit, or a gap (unrendered part) of
// it, makes no machines. It excuses only what cannot be rendered here. This file refutes the claim if
// the available files show machine pools, or if they do not build.

// exclusion says how the user has left a unit out.
type exclusion int

const (
	notExcluded exclusion = iota
	byIgnore
	byUnrelated
	// claimRefuted is for a unit that --unrelated names, and that shows pools or does not build.
	claimRefuted
)

// The notes for a claim that does not hold.
const (
	showsPoolsNote   = "; --unrelated has no effect here, because the files show that pools are involved"
	leadsToPoolsNote = "; --unrelated has no effect here, because the Flux or Argo CD objects in the output may contain pools"
	unbuiltNote      = "; --unrelated has no effect here, because the build fails"
	abovePoolsNote   = "; --unrelated has no effect here, because the missing part may edit objects that define pools"
	lostTargetNote   = "; --unrelated has no effect here, because the change removes the target of a patch from this repository"
)

// ReviewAdvice returns the advice for a gap that is found after rendering.
func (u *Unit) ReviewAdvice() string {
	if u.LeadsToPools() || u.ValuesShowMachines() {
		return ReviewIt
	}
	return ReviewIt + orMarkUnrelated(kindName(u.ID))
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

func (g *Graph) setExclusion(u *Unit) {
	n := u.node
	u.lost = sync.OnceValue(n.findLostPools) // pools below the unit that its failure hides
	u.poolEvidence = sync.OnceValue(func() poolEvidence {
		if u.lost().any() {
			return unrenderedPools
		}
		return n.findPoolEvidence()
	})
	u.exclusion = g.exclusionOf(u)
	u.Excluded = u.exclusion == byIgnore || u.exclusion == byUnrelated
}

// exclusionOf decides whether --ignore or --unrelated leaves out a unit, directly or through its parent.
func (g *Graph) exclusionOf(u *Unit) exclusion {
	inherited := notExcluded
	if u.Parent != nil {
		inherited = u.Parent.exclusion
	}

	switch {
	case u.node.isIgnored, inherited == byIgnore:
		return byIgnore
	case len(g.Unrelated) == 0:
		return notExcluded
	case !g.IsUnrelated(u.namesForUnrelated()...) && (inherited != byUnrelated || u.ValuesShowMachines()):
		return notExcluded
	case u.ShowsPools(), u.node.hasFailedBuild():
		return claimRefuted
	}
	return byUnrelated
}

// hasFailedBuild reports whether the kustomization or the manifests of a unit fail with what is at
// hand. A chart may instead fail only for lack of its real values.
func (n *node) hasFailedBuild() bool {
	if n.output == nil || n.lastBuilt != nil {
		return false
	}
	return slices.ContainsFunc(n.output.Gaps, func(gap Gap) bool {
		return gap.kustomize.failedBuild || gap.Cause == Broken && len(n.charts) == 0
	})
}

// setGapExclusion decides whether the user's flags exclude a gap, and whether its advice proposes
// --unrelated.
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
	note := u.whyClaimFails(gap)
	switch {
	case note == "" && isClaimed:
		gap.Excluded = true
	case note != "" && (isClaimed || u.exclusion == claimRefuted):
		gap.rejectUnrelated(note)
	case note != "", !u.mayOfferUnrelated(gap):
		gap.rejectUnrelated("")
	}
}

// ignoreAdvice proposes --ignore for a unit that does not build, unless that would hide pools.
func (u *Unit) ignoreAdvice() string {
	if u.LeadsToPools() {
		return ""
	}
	return orIgnoreIt
}

// whyClaimFails returns the note for a gap that --unrelated cannot excuse, or "".
func (u *Unit) whyClaimFails(gap *Gap) string {
	switch {
	case u.isAddOnBesidePools(gap):
		return ""
	case u.ShowsPools():
		return u.refutationNote()
	case u.node.hasFailedBuild():
		return unbuiltNote
	case gap.editsOtherObjects() && (u.LeadsToPools() || u.node.descendantValuesShowMachines()):
		return abovePoolsNote
	case u.Kind == manifest.ApplicationSet.Kind && u.LeadsToPools(): // it may generate more of them
		return leadsToPoolsNote
	}
	return ""
}

// mayOfferUnrelated reports whether a report may propose the flag for a gap that it would excuse.
func (u *Unit) mayOfferUnrelated(gap *Gap) bool {
	if u.ValuesShowMachines() {
		return false
	}
	return u.isAddOnBesidePools(gap) || !u.LeadsToPools()
}

// isAddOnBesidePools reports whether a gap is a separate part of a unit whose pools are all compared.
func (u *Unit) isAddOnBesidePools(gap *Gap) bool {
	return u.node.isSeparatePart(gap) && u.poolEvidence() != unrenderedPools && !u.node.hasFailedBuild()
}

func (u *Unit) refutationNote() string {
	if u.lostPools().any() {
		return leadsToPoolsNote
	}
	return showsPoolsNote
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

// IsClaimedUnrelated reports whether a unit is excluded by --unrelated, and not by --ignore.
func (u *Unit) IsClaimedUnrelated() bool { return u.exclusion == byUnrelated }

// rejectUnrelated ends the exclusion of a gap, and replaces the proposal of --unrelated by note.
func (gap *Gap) rejectUnrelated(note string) {
	gap.Excluded = false
	gap.Advice.withdrawUnrelated(note)
}

// RefuteByEdit ends the exclusion of a gap whose change may affect the pools of other units.
func (u *Unit) RefuteByEdit(gap Gap) Gap {
	if u.exclusion == byIgnore {
		return gap
	}

	if gap.Kind == NotDownloaded {
		gap.Reason = "its remote parts were not downloaded"
		gap.Advice.Remedy = DownloadIt + ", or " + ReviewIt
	}
	gap.rejectUnrelated("")
	return gap
}

// RefuteByChild ends the exclusion of an unbuilt unit that has pools below it in its other revision.
func (u *Unit) RefuteByChild() {
	if u.exclusion == byIgnore {
		return
	}
	if u.exclusion == byUnrelated {
		u.exclusion = claimRefuted
		u.Excluded = false
	}

	for i := range u.Gaps {
		switch gap := &u.Gaps[i]; {
		case gap.Excluded:
			gap.explainMissingDownload()
			gap.rejectUnrelated(leadsToPoolsNote)
		case gap.Advice.MayBeUnrelated, gap.Advice.UnrelatedWording != "":
			gap.rejectUnrelated("")
		}
	}
}

func (gap *Gap) explainMissingDownload() {
	if gap.Kind == NotDownloaded {
		gap.Reason = "its chart was not downloaded, but creates pools in the other of the two compared revisions"
		gap.Advice.Remedy = "give a local copy with --source, or " + DownloadIt
	}
}

// RefuteByPeer ends the exclusion of a unit, or of its gaps, if peer (the same unit in the other
// revision) shows pools. Those would look new or deleted, only because one revision is not downloaded.
func (u *Unit) RefuteByPeer(peer *Unit) {
	for i := range u.Gaps {
		if gap := &u.Gaps[i]; gap.Excluded && u.exclusion != byIgnore && gap.lostLocalTarget(peer) {
			gap.rejectUnrelated(lostTargetNote)
		}
	}

	if !u.Excluded {
		u.refutePartsByPeer(peer)
		return
	}
	if u.exclusion != byUnrelated || !peer.ShowsPools() {
		return
	}

	u.exclusion = claimRefuted
	u.Excluded = false
	for i := range u.Gaps {
		u.Gaps[i].explainMissingDownload()
		u.Gaps[i].rejectUnrelated("")
	}
}

// refutePartsByPeer ends the exclusion of each gap that may contain the pools that peer shows.
func (u *Unit) refutePartsByPeer(peer *Unit) {
	for i := range u.Gaps {
		gap := &u.Gaps[i]
		if !gap.Excluded || gap.Name == "" {
			continue
		}
		if !peer.ShowsPools() {
			return
		}
		if !u.node.isSeparatePart(gap) || peer.includesChartWithPools(gap.Name) {
			gap.rejectUnrelated(showsPoolsNote)
		}
	}
}

// includesChartWithPools reports whether a chart of some name among the resources of a unit shows pools.
func (u *Unit) includesChartWithPools(name string) bool {
	return slices.ContainsFunc(u.node.resourceCharts, func(c kustomizeChart) bool { return c.name == name && c.HasPoolsOffline() })
}

func (u *Unit) namesForUnrelated() []string {
	names := []string{u.Name, u.Namespace + "/" + u.Name, u.Kind + "/" + u.Name, u.Key()}
	if u.node != nil {
		names = append(names, u.node.Names...)
	}
	return names
}

// NamedBy reports whether a glob of --unrelated names the unit or a part of it.
func (u *Unit) NamedBy(glob string) bool {
	r := &Renderer{Unrelated: []string{glob}}
	for above := u; above != nil; above = above.Parent {
		if r.IsUnrelated(above.namesForUnrelated()...) {
			return true
		}
	}
	return r.IsUnrelated(lists.Map(u.Gaps, func(gap Gap) string { return gap.Name })...)
}
