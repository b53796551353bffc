package render

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// outline is what a kustomization shows of its ConfigMaps, Secrets and Namespaces without a build.
type outline struct {
	digests func(variables string) map[kinds.Link]string
	// settings are those of the definition, which may substitute variables in any object.
	settings []string
}

// UseOutline records what stands for the output of a kustomization if its build fails.
func UseOutline(r *Recipe, digests func(variables string) map[kinds.Link]string, settings []string) {
	r.outlines = append(r.outlines, outline{digests, settings})
}

// OutlineOf has a text for each ConfigMap, Secret and Namespace in the files of an unbuilt unit.
// It differs between revisions if the content of the object may.
func OutlineOf(u *Unit) map[kinds.Link]string {
	n := u.node.outputNode()
	if n == nil {
		return nil
	}

	content := n.outlineOfFiles()
	for _, o := range n.outlines {
		for link, digest := range o.digests(manifest.Hash(o.settings...)) {
			content[link] += digest
			if link.Kind != manifest.Namespace.Kind {
				content[link] += n.placement()
			}
		}
	}
	return content
}

// placement is the cluster of a unit, and the namespace that Argo CD gives to objects that have none.
func (n *node) placement() string {
	if n.definition == nil {
		return ""
	}
	return n.destination + "/" + n.definition.Find("spec", "destination", "namespace").Text()
}

// outlineOfFiles reads plain manifests as they are written. Patches share the text of their object.
func (n *node) outlineOfFiles() map[kinds.Link]string {
	content := map[kinds.Link]string{}
	for _, name := range n.inputs {
		if n.isOnlyChartContent(name) {
			continue
		}
		file := n.Graph.Manifests(name)
		if file == nil {
			continue
		}

		for _, o := range file.Objects {
			link := (&Object{Object: o}).Link()
			switch gk := o.GroupKind(); {
			case gk == manifest.Namespace:
				content[link] = o.Name
			case gk == manifest.ConfigMap, gk == manifest.Secret, manifest.MakesSecret(gk):
				content[link] += manifest.Hash(manifest.Canonical(o.Value, "metadata"))
			}
		}
	}
	return content
}
