package render

import (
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
// They are the targets of the kustomize patches for the part, the objects that a missing Component or
// transformer may edit, and the manifests of a unit that is not built. An Argo CD cluster Secret is also
// listed as ClusterSecretsLink.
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
	case target.Kind == "": // it selects by name alone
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
