package render

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// UnbuiltFolder describes a kustomization whose patches need a missing remote base. Earlier releases failed
// to build it, where this one leaves the patches out. It has the digests that their approvals were made from.
type UnbuiltFolder struct {
	ID
	// Approval is Unit.ApprovalDigest. GapDigests are those of its missing parts, and of its failed build.
	Approval   string
	GapDigests []string
}

// UnbuiltFolder describes the folder of u, if u is that folder or a root unit that it defines.
func (u *Unit) UnbuiltFolder() (UnbuiltFolder, bool) {
	folder := u.node.discoveredRoot
	switch {
	case !folder.isRendered(), !slices.ContainsFunc(folder.output.Gaps, Gap.leavesOutEdits):
		return UnbuiltFolder{}, false
	case folder != u.node && !slices.Contains(u.node.inputFiles, folder.candidate.File):
		return UnbuiltFolder{}, false
	}

	digests := lists.Map(folder.output.Gaps, func(gap Gap) string { return gap.Digests.Inputs })
	id := ID{Kind: folder.id.Kind, Name: folder.Graph.Display(folder.id.Name)}
	return UnbuiltFolder{ID: id, Approval: folder.Digests().Approval, GapDigests: append(digests, folder.Digests().Change)}, true
}
