package render

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/kustomize"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// Without --fetch, this kustomization is built without its remote base, which becomes a Gap:
//
//	resources: [https://git.example.com/team/pools//base?ref=v1]
//	patches:   [{path: larger-workers.yaml}] # for a MachineDeployment in that base
//
// Kustomize would fail on the patch, so that is left out too. Such edits (patches, replacements and merges)
// belong to the gap: changing one changes the gap. They also show what the base holds. Here that is a
// pool, so --unrelated cannot excuse the gap.

// WithEdits gives the gap of an omitted part its edits. built are the other objects of the build.
func (gap Gap) WithEdits(edits kustomize.PartEdits, built []*model.Object) Gap {
	gap.kustomize.edits = edits
	if len(edits.Edits) == 0 {
		return gap
	}
	gap.Digests.edits = edits.Digest()

	// The pools in the part may refer to the objects beside it, or share a cluster with them. So a change
	// of those objects changes the gap too.
	if slices.ContainsFunc(edits.Edits, func(e kustomize.Edit) bool { return e.LeftOut && editShowsPools(e) }) {
		parts := []string{gap.Digests.edits}
		for _, o := range built {
			if manifest.ContentOf(o.GroupKind()) != 0 { // It may matter to pools.
				parts = append(parts, manifest.Canonical(o.Value))
			}
		}
		gap.Digests.edits = manifest.Hash(parts...)
	}
	return gap
}

// LeavesOutEdits reports whether a unit was built without an edit of a missing part.
func (u *Unit) LeavesOutEdits() bool { return slices.ContainsFunc(u.Gaps, Gap.leavesOutEdits) }

func (gap Gap) leavesOutEdits() bool {
	return slices.ContainsFunc(gap.kustomize.edits.Edits, func(e kustomize.Edit) bool { return e.LeftOut })
}

// editsShowPools reports whether the edits of a gap show that it holds pools, or units that may.
func (gap Gap) editsShowPools() bool {
	return slices.ContainsFunc(gap.kustomize.edits.Edits, editShowsPools)
}

// editShowsPools reports whether an edit suggests that the missing part has pools, or a HelmRelease,
// Kustomization or the like that delivers some.
func editShowsPools(edit kustomize.Edit) bool {
	needsMissingPart := edit.LeftOut // The build failed with this edit.
	// An edit that selects only by kind or labels may be meant for the local objects.
	aimsAtMissingPart := needsMissingPart || edit.Target.Name != ""
	setsMachineValues := HasMachineValues(edit.Text) || machineValuesPath.MatchString(edit.Text)

	switch kind := edit.Target.Kind; {
	case edit.SelectsPools():
		return aimsAtMissingPart
	case kind == manifest.HelmRelease.Kind:
		// A patch whose selector matches nothing does not fail, but a replacement whose source is missing
		// does. A local release may then have been rendered without that value.
		isFailedReplacement := needsMissingPart && edit.HasSelector()
		return setsMachineValues || isFailedReplacement
	case kind == "": // The target may be of any kind.
		return setsMachineValues || needsMissingPart
	case manifest.MayBeUnitKind(kind): // A Kustomization or Application may deliver any folder.
		return setsMachineValues || aimsAtMissingPart
	}
	return false
}

// lostLocalTarget detects that a change deletes a local object and forgets its patch. That looks like a patch
// for the remote base, but the real build probably fails. The sign is that the patch had a local target in
// peer, the same unit in the other revision.
func (gap Gap) lostLocalTarget(peer *Unit) bool {
	return slices.ContainsFunc(gap.kustomize.edits.Edits, func(edit kustomize.Edit) bool {
		return edit.LeftOut && peer.patchesOnlyLocally(edit)
	})
}

// patchesOnlyLocally reports whether the unit applies an edit with the same target, and leaves none out.
func (u *Unit) patchesOnlyLocally(edit kustomize.Edit) bool {
	isLeftOut := func(other kustomize.Edit) bool { return other.LeftOut && other.Target == edit.Target }
	isApplied := false
	for _, gap := range u.Gaps {
		edits := gap.kustomize.edits
		if slices.ContainsFunc(edits.Edits, isLeftOut) {
			return false
		}
		isApplied = isApplied || slices.Contains(edits.AppliedLocally, edit.Target)
	}
	return isApplied
}
