package render

import (
	"errors"
	"slices"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// --ignore always excludes a unit. --unrelated only claims that a unit, or a gap (unrendered part) of
// it, makes no machines. This file refutes the claim if the available files show machine pools.

// exclusion says how the user has left a unit out.
type exclusion int

const (
	notExcluded exclusion = iota
	byIgnore
	byUnrelated
	// claimRefuted is for a unit that --unrelated names, and that shows pools.
	claimRefuted
)

// UnrelatedAdvice proposes --unrelated. It is appended to the other advice of a gap.
type UnrelatedAdvice string

// The wordings of that advice.
const (
	OrMarkItUnrelated    UnrelatedAdvice = ", or name it with --unrelated if it makes no machines"
	OrMarkUnitUnrelated  UnrelatedAdvice = ", or name the unit with --unrelated if it makes no machines"
	OrMarkChartUnrelated UnrelatedAdvice = ", or name the chart with --unrelated if it makes no machines"
	OrMarkSetUnrelated   UnrelatedAdvice = ", or name the set with --unrelated if it makes no machines"
)

// The notes for a claim that does not hold.
const (
	showsPoolsNote   = "; it shows pools, so calling it unrelated has no effect"
	leadsToPoolsNote = "; the units that it defines may hold pools, so calling it unrelated has no effect"
)

// errNotDownloaded marks the gap of an excluded unit whose chart is remote.
var errNotDownloaded = errors.New("it is excluded by --ignore or --unrelated")

// WithUnrelatedAdvice sets how a gap proposes --unrelated. It is shown only if the claim would hold.
func WithUnrelatedAdvice(gap Gap, advice UnrelatedAdvice) Gap {
	gap.unrelatedAdvice = advice
	return gap
}

// ReviewAdvice returns the advice for a gap that is found after rendering.
func ReviewAdvice(u *Unit) string {
	if LeadsToPools(u) {
		return ReviewIt
	}
	return ReviewIt + string(OrMarkUnitUnrelated)
}

func (g *Gap) addUnrelatedAdvice() {
	g.baseAdvice = g.How

	switch {
	case g.unrelatedAdvice != "":
		g.How += string(g.unrelatedAdvice)
	case g.MayBeUnrelated && g.Cause == MattersIfChanged:
		g.How += string(OrMarkUnitUnrelated)
	case g.MayBeUnrelated:
		g.How += string(OrMarkItUnrelated)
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
	case inherited != byUnrelated && !g.IsUnrelated(u.namesForUnrelated()...):
		return notExcluded
	case ShowsPools(u):
		return claimRefuted
	}
	return byUnrelated
}

// setGapExclusion decides whether the user's flags exclude a gap, and whether its advice proposes
// --unrelated.
func (g *Graph) setGapExclusion(u *Unit, gap *Gap) {
	// A chart that nothing installs is discovered through its templates. Any other unit
	// reads its files whatever --ignore says.
	ignored := u.Kind == string(discover.Chart) && gap.File != "" && g.Ignored(gap.File)
	isClaimed := g.IsUnrelated(gap.Name)
	gap.addUnrelatedAdvice()

	switch {
	case u.Excluded, ignored:
		gap.Excluded = true
	case u.node.isSeparatePart(gap) && u.poolEvidence() != unrenderedPools:
		gap.Excluded = isClaimed // the part may be an add-on beside pools that are all compared
	case ShowsPools(u) && (isClaimed || u.exclusion == claimRefuted):
		gap.rejectUnrelated(u.refutationNote())
	case isClaimed:
		gap.Excluded = true
	case LeadsToPools(u):
		gap.rejectUnrelated("")
	}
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
	case errors.Is(gap.Err, ErrComponentOmitted), errors.Is(gap.Err, ErrTransformerOmitted), errors.Is(gap.Err, ErrResourceOmitted):
		return false
	}
	return !slices.ContainsFunc(gap.Named, n.fileShowsPools)
}

// IsClaimedUnrelated reports whether a unit is excluded by --unrelated, and not by --ignore.
func IsClaimedUnrelated(u *Unit) bool { return u.exclusion == byUnrelated }

// rejectUnrelated ends the exclusion of a gap, and replaces the proposal of --unrelated by note.
func (g *Gap) rejectUnrelated(note string) {
	g.Excluded = false
	g.MayBeUnrelated = false
	g.unrelatedAdvice = ""
	g.How = g.baseAdvice + note
}

// RefuteByEdit ends the exclusion of a gap. Call it if the unbuilt unit's files change something that
// pools depend on.
func RefuteByEdit(u *Unit, gap Gap) Gap {
	if u.exclusion == byIgnore {
		return gap
	}

	if errors.Is(gap.Err, errNotDownloaded) {
		gap.Reason = "its remote parts are not at hand"
		gap.baseAdvice = "take it out of unrelated and run with --fetch, or " + ReviewIt
	}
	gap.rejectUnrelated("")
	return gap
}

// RefuteByChild ends the exclusion of an unbuilt unit that has pools below it in its other revision.
func RefuteByChild(u *Unit) {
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
		case gap.MayBeUnrelated, gap.unrelatedAdvice != "":
			gap.rejectUnrelated("")
		}
	}
}

func (g *Gap) explainMissingDownload() {
	if errors.Is(g.Err, errNotDownloaded) {
		g.Reason = "its chart is not at hand, and makes pools in the other revision"
		g.baseAdvice = "give a local copy with --source, or take it out of unrelated and run with --fetch"
	}
}

// RefuteByPeer ends the exclusion of a unit, or of its gaps, if peer (the same unit in the other
// revision) shows pools. Those would look new or deleted, only because one revision is not downloaded.
func RefuteByPeer(u, peer *Unit) {
	if !u.Excluded {
		refutePartsByPeer(u, peer)
		return
	}
	if u.exclusion != byUnrelated || !ShowsPools(peer) {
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
func refutePartsByPeer(u, peer *Unit) {
	for i := range u.Gaps {
		gap := &u.Gaps[i]
		if !gap.Excluded || gap.Name == "" {
			continue
		}
		if !ShowsPools(peer) {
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
