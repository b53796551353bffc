package render

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
)

// isSelected reports whether a path that the user gave with -f concerns a unit. It does if the unit
// applies that path, or if the unit or one of its ancestors has its definition or its values there.
func (g *Graph) isSelected(n *node) bool {
	if g.buildsFromSelectedPath(n) {
		return true
	}
	for ; n.isDefined(); n = n.parent {
		if slices.ContainsFunc(n.valuesAndDefinition(), g.isFromSelectedFile) {
			return true
		}
	}

	root := n.candidate
	isGivenDirectly := root.File == "" // it stands for Input.Objects
	if isGivenDirectly || g.Selected(root.File) {
		return true
	}
	return root.Kind == discover.Chart && g.anySelected(n.inputFiles)
}

func (g *Graph) buildsFromSelectedPath(n *node) bool {
	if n.isDefined() && (g.anySelected(n.inputFiles) || g.anySelected(n.claimedFolders)) {
		return true
	}
	return g.anySelected(n.owned.named) || g.anySelected(n.owned.namedByGaps)
}

// valuesAndDefinition lists the ConfigMaps and Secrets that a unit reads, and its Flux or Argo CD object.
func (n *node) valuesAndDefinition() []providedObject {
	var objects []providedObject
	for _, l := range n.lookups {
		if isConfigMapOrSecret(l.ref) {
			objects = append(objects, l.found...)
		}
	}
	return append(objects, providedObject{Object: n.definition, provider: n.parent})
}

func (g *Graph) anySelected(names []string) bool { return slices.ContainsFunc(names, g.Selected) }

func (g *Graph) isFromSelectedFile(p providedObject) bool {
	if g.anySelected(p.Files()) {
		return true
	}
	if len(p.Sources) > 0 {
		return false
	}
	// The output of a template or generator may come from any input of its unit.
	generated := p.Origin.Template != "" || g.Tree.IsDir(p.Origin.File)
	return generated && g.anySelected(p.provider.inputFiles)
}
