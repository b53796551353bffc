package gaps

import (
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// ApprovalDigest returns the digest that an approval of the gap stores: the digest of the unit's
// inputs (u.ApprovalDigest), plus whatever else the gap depends on. It must not change, since users have
// stored it.
func ApprovalDigest(u *target.Unit, gap render.Gap) string {
	switch {
	case u.Kind == string(discover.Helmfile): // stored approvals used the unit's digest as that of the gap
		return manifest.Hash(u.ApprovalDigest, u.ApprovalDigest)
	case !u.IsControllerManaged():
		return manifest.Hash(u.ApprovalDigest, gap.Digests.Inputs)
	case !u.DeletionRisk.IsZero():
		return manifest.Hash(u.ApprovalDigest, u.DeletionRisk.Key())
	case !u.HasEqualGap(gap): // The gap comes from the comparison, and not from rendering.
		return manifest.Hash(u.ApprovalDigest, gap.Digests.Inputs, fmt.Sprint(u.Revisions))
	}
	return u.ApprovalDigest
}

// BaseApprovalDigest returns the approval digest for a unit of the base. For a removal it omits the old
// inputs, which a preflight inside the cluster does not have.
func BaseApprovalDigest(u *target.Unit) string {
	if !u.InBothRevisions() {
		return RemovalDigest(u.ID)
	}
	return manifest.Hash(u.ApprovalDigest, u.OtherSide.ApprovalDigest)
}

// withDigestsOfAppSet sets the digests of an edited ApplicationSet's gap so that stored approvals stay valid. They
// have the digest of the head if a changed gap of the head may have pools or their objects, and otherwise that of the
// base. Either covers the change, because both have the new spec, and a supplement has the files.
func (f *finder) withDigestsOfAppSet(g Gap) Gap {
	base, head := f.revisionsOfAppSet(g.Unit)
	if !g.Blocks() || base == nil || head == nil || len(render.PossibleSources(g.Gap)) == 0 {
		return g
	}
	ofHead, ofBase := head.ApprovalDigest, BaseApprovalDigest(base)
	concernsPools := func(gap render.Gap) bool {
		hasPoolsOrTheirNamespace := gap.Extent != render.OnlyListed || slices.ContainsFunc(namespacesAmong(gap.Listed), f.poolNamespaces().Has)
		if len(g.risks.namespaces) > 0 {
			return f.gapChanged(head, gap) && hasPoolsOrTheirNamespace && !gap.Excluded
		}
		return f.gapChanged(head, gap) && (hasPoolsOrTheirNamespace || f.mayContainDependency(head, gap.Listed))
	}
	switch {
	case g.ApprovalDigest != ofHead && g.ApprovalDigest != ofBase: // It also covers changes outside the set.
	case slices.ContainsFunc(head.Gaps, concernsPools):
		g.ApprovalDigest, g.CoveringDigest = ofHead, ofBase
	default:
		g.ApprovalDigest, g.CoveringDigest = ofBase, ofHead
	}
	return g
}

func classDigests(edits []ClassEdit) []string {
	return lists.SortedUnique(lists.Map(edits, func(edit ClassEdit) string { return edit.Digest }))
}

// RemovalDigest returns the approval digest for the removal of a unit.
func RemovalDigest(unit render.ID) string { return manifest.Hash("removed", unit.Key()) }
