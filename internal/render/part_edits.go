package render

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/kustomize"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// A kustomization is built without a part that is not at hand, and without the edits (patches,
// replacements and merges) that need it. Those edits belong to the gap of the part. They also show
// what the part holds, which limits what --unrelated can excuse.

// WithEdits gives the gap of an omitted part its edits. built are the other objects of the build.
func (gap Gap) WithEdits(edits kustomize.PartEdits, built []*model.Object) Gap {
	gap.kustomize.edits = edits
	if len(edits.Edits) == 0 {
		return gap
	}
	gap.Digests.edits = edits.Digest()

	// The pools in the part may refer to the objects beside it, or share a cluster with them.
	if slices.ContainsFunc(edits.Edits, func(e kustomize.Edit) bool { return e.LeftOut && editShowsPools(e) }) {
		parts := []string{gap.Digests.edits}
		for _, o := range built {
			if manifest.ContentOf(o.GroupKind()) != 0 {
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

func editShowsPools(edit kustomize.Edit) bool {
	// A wider selector may be meant for the objects that were built.
	hasCertainTarget := edit.LeftOut || edit.Target.Name != ""
	setsMachineValues := HasMachineValues(edit.Text) || machineValuesPath.MatchString(edit.Text)

	switch kind := edit.Target.Kind; {
	case edit.SelectsPools():
		return hasCertainTarget
	case kind == manifest.HelmRelease.Kind:
		// Only a replacement is left out despite a selector. It may be for a release that was built.
		return setsMachineValues || edit.LeftOut && edit.HasSelector()
	case kind == "":
		return setsMachineValues || edit.LeftOut
	case manifest.MayBeUnitKind(kind): // it may deliver any folder
		return setsMachineValues || hasCertainTarget
	}
	return false
}

// lostLocalTarget reports whether a gap leaves out an edit whose target peer (the same unit in the
// other revision) has among its own objects. The real build probably fails then.
func (gap Gap) lostLocalTarget(peer *Unit) bool {
	for _, edit := range gap.kustomize.edits.Edits {
		wasLocal := func(other Gap) bool { return slices.Contains(other.kustomize.edits.AppliedLocally, edit.Target) }
		wasLeftOut := func(other Gap) bool {
			return slices.ContainsFunc(other.kustomize.edits.Edits, func(e kustomize.Edit) bool { return e.LeftOut && e.Target == edit.Target })
		}
		if edit.LeftOut && slices.ContainsFunc(peer.Gaps, wasLocal) && !slices.ContainsFunc(peer.Gaps, wasLeftOut) {
			return true
		}
	}
	return false
}

// ClusterSecretsLink stands for any cluster Secret of Argo CD, which ApplicationSets select by labels.
var ClusterSecretsLink = kinds.Link{Kind: "cluster Secret"}

// ObjectsAtStake lists the objects that a gap is known to hold or may change: the targets of its edits,
// the objects below a missing Component or transformer, and those in the files of a unit that is not
// built. An Argo CD cluster Secret is also listed as ClusterSecretsLink.
func (u *Unit) ObjectsAtStake(gap Gap) []kinds.Link {
	links := lists.FlatMap(gap.kustomize.edits.Edits, targetsOf)

	var objects []*model.Object
	switch n := u.node.outputNode(); {
	case n == nil:
		return links
	case gap.StopsBuild():
		objects = n.objectsOnlyInFiles()
	case gap.editsOtherObjects():
		objects = lists.Map(u.Objects, func(o *Object) *model.Object { return o.Object })
	}

	for _, o := range objects {
		links = append(links, (&Object{Object: o}).Link())
		if IsClusterSecret(o) {
			links = append(links, ClusterSecretsLink)
		}
	}
	return links
}

// editsOtherObjects reports whether a gap is a Component or transformer, which may change any object
// of its unit.
func (gap Gap) editsOtherObjects() bool {
	return gap.Kind.IsComponent() || gap.Kind == TransformerOmitted
}

// targetsOf names the objects of the output that an edit may change.
func targetsOf(edit kustomize.Edit) []kinds.Link {
	var links []kinds.Link
	for _, kind := range targetKinds(edit) {
		for _, name := range edit.OutputNames {
			links = append(links, kinds.Link{Kind: kind, Name: name})
		}
	}
	if strings.Contains(edit.Text, secretTypeLabel) {
		links = append(links, ClusterSecretsLink)
	}
	return links
}

// targetKinds lists the kinds through which an edit may affect pools. The CRD of an add-on, or a
// Namespace without a name, matters only if the edit deletes it.
func targetKinds(edit kustomize.Edit) []string {
	target := edit.Target
	switch {
	case target.Kind == manifest.CRD.Kind && !edit.Deletes():
		_, group, _ := strings.Cut(target.Name, ".")
		if !kinds.IsMachineAPIGroup(group) {
			return nil
		}
	case target.Kind == manifest.Namespace.Kind && target.Name == "" && !edit.Deletes():
		return nil
	case manifest.MakesSecret(model.GroupKind{Group: target.Group, Kind: target.Kind}):
		return []string{manifest.Secret.Kind}
	case target.Kind == "" && target.Name == "":
		if edit.Deletes() && edit.MaySelect(manifest.CRD) {
			return []string{manifest.CRD.Kind}
		}
		return nil
	case target.Kind == "":
		return []string{manifest.ConfigMap.Kind, manifest.Secret.Kind, manifest.Namespace.Kind, manifest.CRD.Kind}
	}
	return []string{target.Kind}
}

// objectsOnlyInFiles reads the plain manifests among the inputs of a unit, less those that it rendered.
func (n *node) objectsOnlyInFiles() []*model.Object {
	rendered := map[kinds.Link]bool{}
	for _, o := range n.objects() {
		rendered[o.Link()] = true
	}

	var objects []*model.Object
	for _, name := range n.inputFiles {
		file := n.Graph.Manifests(name)
		if file == nil || n.isOnlyChartContent(name) {
			continue
		}
		objects = append(objects, lists.Filter(file.Objects, func(o *model.Object) bool { return !rendered[(&Object{Object: o}).Link()] })...)
	}
	return objects
}

// UnbuiltFolder is a kustomization that leaves out edits, as earlier versions of this program saw it.
type UnbuiltFolder struct {
	ID
	// Approval is Unit.ApprovalDigest. GapDigests are those of its missing parts, and of its failed build.
	Approval   string
	GapDigests []string
}

// UnbuiltFolder describes the folder of u, if u is that folder or a root unit that it defines.
func (u *Unit) UnbuiltFolder() (UnbuiltFolder, bool) {
	folder := u.node.layoutRoot
	switch {
	case folder.output == nil, !slices.ContainsFunc(folder.output.Gaps, Gap.leavesOutEdits):
		return UnbuiltFolder{}, false
	case folder != u.node && !slices.Contains(u.node.inputFiles, folder.candidate.File):
		return UnbuiltFolder{}, false
	}

	digests := lists.Map(folder.output.Gaps, func(gap Gap) string { return gap.Digests.Inputs })
	id := ID{Kind: folder.id.Kind, Name: folder.Graph.Display(folder.id.Name)}
	return UnbuiltFolder{ID: id, Approval: folder.Digests().Approval, GapDigests: append(digests, folder.Digests().Change)}, true
}
