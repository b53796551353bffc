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

// ObjectsAtStake lists the objects that an unrendered part of a unit is known to hold, or may change. A part
// without pools can still roll them through such an object, for example a ConfigMap that a NodePool names.
//
//	a remote base with local patches     the targets of those patches
//	a missing Component or transformer   also every object of the unit, since it may edit any
//	a unit that does not build           also the plain manifests among its files
//
// An Argo CD cluster Secret is also listed as ClusterSecretsLink.
func (u *Unit) ObjectsAtStake(gap Gap) []kinds.Link {
	links := lists.FlatMap(gap.kustomize.edits.Edits, targetsOf)
	if slices.ContainsFunc(gap.kustomize.edits.Edits, func(e kustomize.Edit) bool { return e.SelectsOtherManager(u.Kinds()) }) {
		links = append(links, OtherManagersLink)
	}

	var objects []*model.Object
	switch n := u.node.outputNode(); {
	case n == nil: // the unit is not from a repository
		return links
	case gap.StopsBuild():
		objects = n.objectsOnlyInFiles()
	case gap.editsOtherObjects():
		objects = lists.Map(u.Objects, func(o *Object) *model.Object { return o.Object })
	}

	for _, o := range objects {
		links = append(links, linkToManifest(o))
		if IsClusterSecret(o) {
			links = append(links, ClusterSecretsLink)
		}
	}
	return links
}

// linkToManifest returns the kind and name by which other objects refer to o.
func linkToManifest(o *model.Object) kinds.Link { return (&Object{Object: o}).Link() }

// ClusterSecretsLink stands for any cluster Secret of Argo CD, which ApplicationSets select by labels.
var ClusterSecretsLink = kinds.Link{Kind: "cluster Secret"}

// editsOtherObjects reports whether a gap is a Component or transformer, which may change any object
// of its unit.
func (gap Gap) editsOtherObjects() bool {
	return gap.Kind.IsComponent() || gap.Kind == TransformerOmitted
}

// targetsOf names the objects of the output that an edit may change.
func targetsOf(edit kustomize.Edit) []kinds.Link {
	var links []kinds.Link
	for _, kind := range targetKinds(edit) {
		for _, name := range edit.OutputNames { // the names that the target may have after the build
			links = append(links, kinds.Link{Kind: kind, Name: name})
		}
	}
	if strings.Contains(edit.Text, secretTypeLabel) {
		links = append(links, ClusterSecretsLink)
	}
	return links
}

// targetKinds lists the kinds through which a kustomize patch may affect pools. It returns nil for a
// harmless patch.
func targetKinds(edit kustomize.Edit) []string {
	target := edit.Target
	_, groupOfCRD, _ := strings.Cut(target.Name, ".") // a CRD is named PLURAL.GROUP
	selectsAddOnCRD := target.Kind == model.CRDKind.Kind && !kinds.IsMachineAPIGroup(groupOfCRD)
	selectsAnyNamespace := target.Kind == manifest.Namespace.Kind && target.Name == ""

	switch {
	case (selectsAddOnCRD || selectsAnyNamespace) && !edit.Deletes():
		return nil // only deleting those can take pools with it
	case kinds.MakesSecret(model.GroupKind{Group: target.Group, Kind: target.Kind}): // such as a SealedSecret
		return []string{manifest.Secret.Kind}
	case target.Kind == "" && target.Name == "": // it selects by labels or the like
		if edit.Deletes() && edit.MaySelect(model.CRDKind) {
			return []string{model.CRDKind.Kind}
		}
		return nil
	case target.Kind == "": // it selects by name alone
		return []string{manifest.ConfigMap.Kind, manifest.Secret.Kind, manifest.Namespace.Kind, model.CRDKind.Kind}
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
		objects = append(objects, lists.Filter(file.Objects, func(o *model.Object) bool { return !rendered[linkToManifest(o)] })...)
	}
	return objects
}
