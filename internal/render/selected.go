package render

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
)

// isSelected reports whether a path that the user gave with -f concerns n, a Kustomization, HelmRelease or
// other unit. For example, `-f apps/shop` selects:
//
//   - a Kustomization that builds from apps/shop, wherever it is defined;
//   - a HelmRelease whose manifest or valuesFrom ConfigMap is in apps/shop, and all units below it.
func (g *Graph) isSelected(n *node) bool {
	if g.buildsFromSelectedPath(n) || slices.ContainsFunc(n.openedPaths, g.mayMeanSelectedPath) {
		return true
	}
	for ; n.isDefined(); n = n.parent {
		if slices.ContainsFunc(n.valuesAndDefinition(), g.isFromSelectedFile) {
			return true
		}
	}

	// n is now the top of the chain: a file, kustomization or chart that no Flux or Argo CD object defines.
	root := n.candidate
	isGivenDirectly := root.File == "" // the caller passed objects instead of a file
	if isGivenDirectly || g.Selected(root.File) {
		return true
	}
	return root.Kind == discover.Chart && g.anySelected(n.inputFiles)
}

func (g *Graph) buildsFromSelectedPath(n *node) bool {
	if n.isDefined() && (g.anySelected(n.inputFiles) || g.anySelected(n.claimedFolders)) {
		return true
	}
	// These are the files that the real tool would read for the parts that cannot be rendered here.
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
	if len(p.Sources) > 0 { // All its files are known.
		return false
	}
	// The output of a template or generator may come from any input of its unit.
	generated := p.Origin.Template != "" || g.Tree.IsDir(p.Origin.File)
	return generated && g.anySelected(p.provider.inputFiles)
}
