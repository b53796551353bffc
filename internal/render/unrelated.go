package render

import (
	"errors"
	"slices"
	"strings"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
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

// Remedies that offer the claim, as they follow another.
const (
	OrNameIt    = ", or name it with --unrelated if it makes no machines"
	OrNameUnit  = ", or name the unit with --unrelated if it makes no machines"
	OrNameChart = ", or name the chart with --unrelated if it makes no machines"
	OrNameSet   = ", or name the set with --unrelated if it makes no machines"
)

var withoutOffers = strings.NewReplacer(OrNameIt, "", OrNameUnit, "", OrNameChart, "", OrNameSet, "")

const (
	notDownloaded = "it is excluded by --ignore or --unrelated"
	refutedNote   = "; it shows pools, so calling it unrelated has no effect"
)

func (g *Graph) exclude(u *Unit) {
	u.evidence = sync.OnceValue(u.node.findEvidence)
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

	switch {
	case u.Excluded, ignored:
		gap.Excluded = true
	case u.node.standsApart(gap) && u.evidence() != unrenderedPools:
		gap.Excluded = named // the part may be an add-on beside pools that are all compared
	case ShowsPools(u):
		gap.withdrawOffer(named || u.exclusion == claimRefuted)
	default:
		gap.Excluded = named
	}
}

// standsApart reports whether a part has a name of its own, only adds objects, and names no file with pools.
func (n *node) standsApart(gap *Gap) bool {
	switch {
	case gap.Name == "":
		return false
	case errors.Is(gap.Err, ErrComponentOmitted), errors.Is(gap.Err, ErrTransformerOmitted):
		return false
	}
	return !slices.ContainsFunc(gap.Named, n.fileShowsPools)
}

// IsClaimedUnrelated reports whether a unit is excluded by --unrelated, and not by --ignore.
func IsClaimedUnrelated(u *Unit) bool { return u.exclusion == byClaim }

func (g *Gap) withdrawOffer(claimed bool) {
	g.Excluded = false
	g.MayBeUnrelated = false
	g.How = withoutOffers.Replace(g.How)
	if claimed {
		g.How += refutedNote
	}
}

// RefuteByPeer ends the exclusion of a unit whose other revision shows pools. They would look
// new or deleted, although only one version of their chart is missing.
func RefuteByPeer(u, peer *Unit) {
	if u.exclusion != byClaim || !ShowsPools(peer) {
		return
	}

	u.exclusion = claimRefuted
	u.Excluded = false
	for i := range u.Gaps {
		gap := &u.Gaps[i]
		if gap.Reason == notDownloaded {
			gap.Reason = "its chart is not at hand, and makes pools in the other revision"
			gap.How = "give a local copy with --source, or take it out of unrelated and run with --fetch"
		}
		gap.withdrawOffer(false)
	}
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
