package render

import (
	"errors"
	"slices"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// --ignore is an order, but --unrelated is a claim: that a unit, or a part of one, makes no machines.
// This file tests the claim against what is at hand.

// exclusion says how the user has left a unit out.
type exclusion int

const (
	notNamed exclusion = iota
	byIgnore
	byClaim
	// claimRefuted is for a unit that --unrelated names, and that shows pools.
	claimRefuted
)

// Offer is the remedy that proposes the claim, as it follows another.
type Offer string

// The offers.
const (
	OrNameIt    Offer = ", or name it with --unrelated if it makes no machines"
	OrNameUnit  Offer = ", or name the unit with --unrelated if it makes no machines"
	OrNameChart Offer = ", or name the chart with --unrelated if it makes no machines"
	OrNameSet   Offer = ", or name the set with --unrelated if it makes no machines"
)

// The notes for a claim that does not hold.
const (
	showsPoolsNote   = "; it shows pools, so calling it unrelated has no effect"
	leadsToPoolsNote = "; the units that it defines may hold pools, so calling it unrelated has no effect"
)

// errNotDownloaded is in the gap of an excluded unit whose chart is remote.
var errNotDownloaded = errors.New("it is excluded by --ignore or --unrelated")

// WithOffer words the offer of a gap. It is added to How only if the claim would hold.
func WithOffer(gap Gap, offer Offer) Gap {
	gap.offer = offer
	return gap
}

// ReviewUnit is the remedy for a gap that is found after rendering.
func ReviewUnit(u *Unit) string {
	if LeadsToPools(u) {
		return ReviewIt
	}
	return ReviewIt + string(OrNameUnit)
}

func (g *Gap) makeOffer() {
	g.ownRemedy = g.How

	switch {
	case g.offer != "":
		g.How += string(g.offer)
	case g.MayBeUnrelated && g.Cause == Latent:
		g.How += string(OrNameUnit)
	case g.MayBeUnrelated:
		g.How += string(OrNameIt)
	}
}

func (g *Graph) exclude(u *Unit) {
	n := u.node
	u.lost = sync.OnceValue(n.findLostPools)
	u.evidence = sync.OnceValue(func() evidence {
		if u.lost().any() {
			return unrenderedPools
		}
		return n.findEvidence()
	})
	u.exclusion = g.exclusionOf(u)
	u.Excluded = u.exclusion == byIgnore || u.exclusion == byClaim
}

func (g *Graph) exclusionOf(u *Unit) exclusion {
	inherited := notNamed
	if u.Parent != nil {
		inherited = u.Parent.exclusion
	}

	switch {
	case u.node.ignored, inherited == byIgnore:
		return byIgnore
	case len(g.Unrelated) == 0:
		return notNamed
	case inherited != byClaim && !g.IsUnrelated(u.names()...):
		return notNamed
	case ShowsPools(u):
		return claimRefuted
	}
	return byClaim
}

func (g *Graph) excludeGap(u *Unit, gap *Gap) {
	// A chart that nothing installs is discovered through its templates. Any other unit
	// reads its files whatever --ignore says.
	ignored := u.Kind == string(discover.Chart) && gap.File != "" && g.Ignored(gap.File)
	named := g.IsUnrelated(gap.Name)
	gap.makeOffer()

	switch {
	case u.Excluded, ignored:
		gap.Excluded = true
	case u.node.standsApart(gap) && u.evidence() != unrenderedPools:
		gap.Excluded = named // the part may be an add-on beside pools that are all compared
	case ShowsPools(u) && (named || u.exclusion == claimRefuted):
		gap.withdrawOffer(u.refutation())
	case named:
		gap.Excluded = true
	case LeadsToPools(u):
		gap.withdrawOffer("")
	}
}

func (u *Unit) refutation() string {
	if u.lostPools().any() {
		return leadsToPoolsNote
	}
	return showsPoolsNote
}

// standsApart reports whether a part is a chart or generator that has a name of its own, and names no file with pools.
func (n *node) standsApart(gap *Gap) bool {
	switch {
	case gap.Name == "":
		return false
	case errors.Is(gap.Err, ErrComponentOmitted), errors.Is(gap.Err, ErrTransformerOmitted), errors.Is(gap.Err, ErrResourceOmitted):
		return false
	}
	return !slices.ContainsFunc(gap.Named, n.fileShowsPools)
}

// IsClaimedUnrelated reports whether a unit is excluded by --unrelated, and not by --ignore.
func IsClaimedUnrelated(u *Unit) bool { return u.exclusion == byClaim }

func (g *Gap) withdrawOffer(note string) {
	g.Excluded = false
	g.MayBeUnrelated = false
	g.offer = ""
	g.How = g.ownRemedy + note
}

// RefuteByEdit ends the exclusion of one gap of an unbuilt unit, whose files change what pools depend on.
func RefuteByEdit(u *Unit, gap Gap) Gap {
	if u.exclusion == byIgnore {
		return gap
	}

	if errors.Is(gap.Err, errNotDownloaded) {
		gap.Reason = "its remote parts are not at hand"
		gap.ownRemedy = "take it out of unrelated and run with --fetch, or " + ReviewIt
	}
	gap.withdrawOffer("")
	return gap
}

// RefuteByChild ends the exclusion of an unbuilt unit that has pools below it in its other revision.
func RefuteByChild(u *Unit) {
	if u.exclusion == byIgnore {
		return
	}
	if u.exclusion == byClaim {
		u.exclusion = claimRefuted
		u.Excluded = false
	}

	for i := range u.Gaps {
		switch gap := &u.Gaps[i]; {
		case gap.Excluded:
			gap.explainMissingDownload()
			gap.withdrawOffer(leadsToPoolsNote)
		case gap.MayBeUnrelated, gap.offer != "":
			gap.withdrawOffer("")
		}
	}
}

func (g *Gap) explainMissingDownload() {
	if errors.Is(g.Err, errNotDownloaded) {
		g.Reason = "its chart is not at hand, and makes pools in the other revision"
		g.ownRemedy = "give a local copy with --source, or take it out of unrelated and run with --fetch"
	}
}

// RefuteByPeer ends the exclusion of a unit, or of its parts, if its other revision shows pools. They would look
// new or deleted, although only one version of their chart or base is missing.
func RefuteByPeer(u, peer *Unit) {
	if !u.Excluded {
		refutePartsByPeer(u, peer)
		return
	}
	if u.exclusion != byClaim || !ShowsPools(peer) {
		return
	}

	u.exclusion = claimRefuted
	u.Excluded = false
	for i := range u.Gaps {
		u.Gaps[i].explainMissingDownload()
		u.Gaps[i].withdrawOffer("")
	}
}

func refutePartsByPeer(u, peer *Unit) {
	for i := range u.Gaps {
		gap := &u.Gaps[i]
		if !gap.Excluded || gap.Name == "" {
			continue
		}
		if !ShowsPools(peer) {
			return
		}
		if !u.node.standsApart(gap) || peer.readsChartOfPools(gap.Name) {
			gap.withdrawOffer(showsPoolsNote)
		}
	}
}

// readsChartOfPools reports whether a chart of some name among the resources of a unit shows pools.
func (u *Unit) readsChartOfPools(name string) bool {
	return slices.ContainsFunc(u.node.partCharts, func(c partChart) bool { return c.name == name && c.PoolsAtHand() })
}

// names are those by which --unrelated excludes the whole unit.
func (u *Unit) names() []string {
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
		if r.IsUnrelated(above.names()...) {
			return true
		}
	}
	return r.IsUnrelated(lists.Map(u.Gaps, func(gap Gap) string { return gap.Name })...)
}
