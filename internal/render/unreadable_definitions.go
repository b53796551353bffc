package render

import (
	"regexp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// hasUnreadableDefinitions reports whether an unbuilt unit may define a Flux or Argo CD object that cannot
// be followed, because it is in a Helm template or in broken YAML, or because a patch sets its path. Such
// an object may apply any folder of the repository, including one with pools.
func (n *node) hasUnreadableDefinitions() bool {
	return slices.ContainsFunc(lists.Filter(n.inputFiles, MayAffectOutput), n.mayHideDefinition)
}

func (n *node) mayHideDefinition(name string) bool {
	if n.isOnlyChartContent(name) { // a file of a chart may be a template even if it parses, but is no patch
		return n.Graph.definitionSignsIn(name).readsGit
	}

	file := n.Graph.Manifests(name)
	hasOnlyValidObjects := file != nil && file.Err == nil && len(file.Other) == 0
	if hasOnlyValidObjects {
		return false // its definitions can be read
	}
	signs := n.Graph.definitionSignsIn(name)
	return signs.readsGit || signs.patchesPath
}

// definitionSigns are what the text of a file shows of Flux and Argo CD objects.
type definitionSigns struct {
	// readsGit is true if the file may define one that reads a git repository.
	readsGit bool
	// patchesPath is true if the file may change the path that one reads.
	patchesPath bool
}

var (
	// gitSourceField matches a field by which a definition reads a repository, and no published chart.
	gitSourceField = regexp.MustCompile(`\bpath["']?\s*:|GitRepository`)
	// pathPatch matches a JSON patch or a replacement of that path, such as /spec/path or spec.sources.0.path.
	pathPatch = regexp.MustCompile(`spec[/.](sources?[/.](\d+[/.])?)?path\b`)
)

type definitionSignsKey struct{ name, id string }

// definitionSignsIn searches each version of a file once, since all releases of a chart ask about its templates.
func (g *Graph) definitionSignsIn(name string) definitionSigns {
	return OncePerRepository(g, definitionSignsKey{name, g.Tree.ID(name)}, func() definitionSigns {
		data, _ := g.Tree.ReadFile(name) // a file that cannot be read shows nothing
		text := lineComment.ReplaceAllString(string(data), "")
		return definitionSigns{
			readsGit:    manifest.ContentMentionedIn(text).Has(manifest.Definitions) && gitSourceField.MatchString(text),
			patchesPath: pathPatch.MatchString(text),
		}
	})
}
