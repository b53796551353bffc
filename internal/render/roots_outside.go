package render

import (
	"bytes"
	"path"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// A Flux or Argo CD object outside a named folder may have a path that exists only in that folder. With
// `-f fleet`, the path ./prod and the folder fleet/prod, there are three explanations:
//
//	fleet is published as an artifact or a repository   the path starts at fleet
//	the object is in us/flux, and means us/prod         it belongs to another copy, and is not selected
//	the path should be ./fleet/prod                     it is selected, and cannot be rendered
//
// The first is assumed unless the files show one of the others.

// pathUse is a path that a Flux or Argo CD object reads from its source.
type pathUse struct {
	path string
	// definition is nil for a unit that no such object defines.
	definition *model.Object
	// rootFile is the manifest, kustomization or Chart.yaml from which the object descends.
	rootFile string
}

func (r *Recipe) useOf(neededPath string) pathUse {
	use := pathUse{path: neededPath, rootFile: r.node.rootFile()}
	if r.node.isDefined() {
		use.definition = r.node.definition.Object
	}
	return use
}

// otherRootsWith lists the roots that have a path which the object's own roots lack.
func (g *Graph) otherRootsWith(use pathUse) []string {
	own := g.rootsFor(use.rootFile)
	hasPath := func(root string) bool { return g.hasPath(root, use.path) }
	if len(own) == len(g.Roots) || slices.ContainsFunc(own, hasPath) {
		return nil
	}
	return lists.Filter(g.Roots, func(root string) bool {
		return hasPath(root) && !g.choiceRulesOut(root, use.rootFile) && !g.isInAnotherCopy(use, root)
	})
}

// choiceRulesOut reports whether chooseRoot has settled that the paths of a named file do not start at root.
// It has compared the roots around the file, and a copy of a repository reads nothing from a folder beside it.
func (g *Graph) choiceRulesOut(root, file string) bool {
	return g.Selected(file) && (revision.Within(file, root) || !revision.Within(root, g.chosenRoot(file)))
}

// isInAnotherCopy reports whether a folder around the object has its path, and root has a counterpart of the object.
// The path alone proves nothing, since flux/clusters/prod.yaml may well apply fleet/clusters as ./clusters.
func (g *Graph) isInAnotherCopy(use pathUse, root string) bool {
	if use.definition != nil && revision.Within(use.definition.Origin.File, root) {
		return false // The object would be its own counterpart.
	}
	readsSamePath := func(other writtenDefinition) bool { return slices.ContainsFunc(other.paths, use.isSamePath) }
	return slices.ContainsFunc(g.enclosingFoldersWith(use), func(folder string) bool {
		return slices.ContainsFunc(g.writtenBelow(root).definitions, readsSamePath) || g.hasCounterpartFile(use.definition, folder, root)
	})
}

func (use pathUse) isSamePath(name string) bool {
	return pathFrom(".", name) == pathFrom(".", use.path)
}

// enclosingFoldersWith lists the folders above an object from which its path exists, the nearest first.
func (g *Graph) enclosingFoldersWith(use pathUse) []string {
	folders := slices.Collect(revision.Ancestors(path.Dir(use.rootFile)))
	return lists.Filter(folders, func(folder string) bool { return g.hasPath(folder, use.path) })
}

// hasCounterpartFile reports whether, for a definition in us/flux/sync.yaml, the file eu/flux/sync.yaml has
// definitions too. If a chart renders the definition, it is enough that root has the same template.
func (g *Graph) hasCounterpartFile(definition *model.Object, folder, root string) bool {
	if definition == nil {
		return false
	}
	if template, isInFolder := strings.CutPrefix(definition.Origin.Template, folder+"/"); isInFolder {
		return g.hasPath(root, template)
	}
	file, isInFolder := strings.CutPrefix(definition.Origin.File, folder+"/")
	return isInFolder && slices.ContainsFunc(g.writtenBelow(root).definitions, func(other writtenDefinition) bool {
		return other.file == path.Join(root, file) && other.object.GroupKind().Group == definition.GroupKind().Group
	})
}

// lacksFolderPrefix reports whether a path that exists in root is a mistake. It is if, in either revision, a path of
// the same source starts at the object's own root.
func (g *Graph) lacksFolderPrefix(use pathUse, root string) bool {
	var pathsOfSource []string
	if use.definition != nil {
		for _, source := range g.sourceNamesOf(use.definition) {
			pathsOfSource = append(pathsOfSource, g.pathsBySource()[source]...)
		}
	}
	isComputed := !slices.ContainsFunc(pathsOfSource, use.isSamePath)
	for _, own := range g.rootsFor(use.rootFile) {
		startsAtOwnRoot := func(name string) bool { return g.startsOnlyAt(own, root, name) }
		if slices.ContainsFunc(pathsOfSource, startsAtOwnRoot) || isComputed && g.changesPathInto(root, own) {
			return true
		}
	}
	return false
}

type repositoryURLsKey struct{}

// sourceNamesOf adds the URLs of GitRepositories to writtenSources, since two of them may name one repository.
func (g *Graph) sourceNamesOf(definition *model.Object) []string {
	urls := OncePerGraph(g, repositoryURLsKey{}, func() map[string][]string {
		byName := map[string][]string{}
		for _, repository := range g.writtenBelow(".").gitRepositories {
			name := repository.Kind + "/" + repository.Name
			byName[name] = lists.Distinct(append(byName[name], writtenSources(repository.Find("spec"))...))
		}
		return byName
	})
	names := writtenSources(definition.Find("spec"))
	return append(names, lists.FlatMap(names, func(name string) []string { return urls[name] })...)
}

type pathsBySourceKey struct{}

// pathsBySource groups the paths that are written in either revision by the names that sourceNamesOf gives.
func (g *Graph) pathsBySource() map[string][]string {
	return OncePerGraph(g, pathsBySourceKey{}, func() map[string][]string {
		paths := map[string][]string{}
		for _, definition := range g.writtenBelow(".").definitions {
			for _, source := range g.sourceNamesOf(definition.object) {
				paths[source] = append(paths[source], definition.paths...)
			}
		}
		for source := range paths {
			paths[source] = lists.SortedUnique(paths[source])
		}
		return paths
	})
}

type changesPathKey struct{ folder, from string }

// changesPathInto reports whether the change adds or removes a value such as ./fleet/prod, which leads from an outer
// root into folder. It finds the paths that Helm values and patches set, whose keys can have any name.
func (g *Graph) changesPathInto(folder, from string) bool {
	return g.isComparison() && OncePerGraph(g, changesPathKey{folder, from}, func() bool {
		return !slices.Equal(g.valuesLeadingInto(g.Tree, folder, from), g.valuesLeadingInto(g.Other, folder, from))
	})
}

func (g *Graph) valuesLeadingInto(t *revision.Tree, folder, from string) []string {
	var values []string
	for _, file := range t.Files(from) {
		isCISetting := strings.HasPrefix(file, ".")
		if !discover.IsManifest(file) || isCISetting || g.Ignored(file) {
			continue
		}
		text, _ := t.ReadFile(file) // The unit that needs an unreadable file reports it.
		if !bytes.Contains(text, []byte(path.Base(folder))) || g.IsApproval(t, file) {
			continue
		}
		for _, word := range pathWords(lineComment.ReplaceAllString(string(text), "")) {
			value := strings.TrimPrefix(word, "*/") // Argo CD's $values stands for the root.
			if strings.Contains(word, "/") && revision.Within(path.Join(from, value), folder) && g.hasPath(from, value) {
				values = append(values, value)
			}
		}
	}
	slices.Sort(values)
	return values
}

type writtenBelowKey string

// writtenBelow collects the objects of both revisions in all roots at or below a folder.
func (g *Graph) writtenBelow(folder string) writtenObjects {
	return OncePerGraph(g, writtenBelowKey(folder), func() writtenObjects {
		trees := []*revision.Tree{g.Tree}
		if g.isComparison() {
			trees = append(trees, g.Other)
		}
		var all writtenObjects
		for _, root := range lists.Filter(g.Roots, func(root string) bool { return revision.Within(root, folder) }) {
			for _, t := range trees {
				written := g.writtenObjectsIn(t, root)
				all.definitions = append(all.definitions, written.definitions...)
				all.gitRepositories = append(all.gitRepositories, written.gitRepositories...)
			}
		}
		return all
	})
}

// mayMeanSelectedPath reports whether a path would lead to selected files from another root. The object is then
// selected even if its path is a mistake, so that an edit of it cannot pass unseen.
func (g *Graph) mayMeanSelectedPath(use pathUse) bool {
	roots := lists.Filter(g.otherRootsWith(use), func(root string) bool { return !g.isInSeparateRepository(use, root) })
	return slices.ContainsFunc(append(roots, g.rootsThatPathMovedTo(use)...), func(root string) bool {
		name := pathFrom(root, use.path)
		return g.Selected(name) || g.anySelected(g.Tree.Files(name))
	})
}

// rootsThatPathMovedTo returns fleet after `git mv prod fleet/prod`, if the object still has the path ./prod.
func (g *Graph) rootsThatPathMovedTo(use pathUse) []string {
	isInThisRevision := func(root string) bool { return g.Tree.Exists(pathFrom(root, use.path)) }
	isInOtherRevision := func(root string) bool { return g.otherRevisionHas(pathFrom(root, use.path)) }
	own := g.rootsFor(use.rootFile)
	if slices.ContainsFunc(own, isInThisRevision) || !slices.ContainsFunc(own, isInOtherRevision) {
		return nil
	}
	return lists.Filter(g.Roots, func(root string) bool { return isInThisRevision(root) && !isInOtherRevision(root) })
}

// isInSeparateRepository reports whether a path that cannot start at root is explained by a folder around the
// object, as ./prod is for example/flux/sync.yaml if example/prod exists.
func (g *Graph) isInSeparateRepository(use pathUse, root string) bool {
	return g.lacksFolderPrefix(use, root) && len(g.unnamedRootCandidates(use)) > 0
}

// unnamedRootCandidates lists the folders around an object that have its path, and no object that reads from the top.
func (g *Graph) unnamedRootCandidates(use pathUse) []string {
	return lists.Filter(g.enclosingFoldersWith(use), func(folder string) bool {
		isOwnFolder := revision.Within(use.rootFile, pathFrom(folder, use.path)) // apps/shop/app.yaml often reads shop elsewhere.
		if slices.Contains(g.Roots, folder) || isOwnFolder {
			return false
		}
		startsAtTop := func(name string) bool { return g.startsOnlyAt(".", folder, name) }
		readsFromTop := func(t *revision.Tree) bool {
			return slices.ContainsFunc(g.rootEvidenceOf(t, folder).paths, startsAtTop)
		}
		return !readsFromTop(g.Tree) && (!g.isComparison() || !readsFromTop(g.Other))
	})
}

// unnamedRootOf returns a folder around the object at which its path would start if the user named that folder,
// or "" if there is none.
func (g *Graph) unnamedRootOf(use pathUse) string {
	if g.GitDir == "" || g.isPiped(use.rootFile) {
		return ""
	}
	for _, folder := range g.unnamedRootCandidates(use) {
		if !g.lacksFolderPrefix(use, folder) {
			return folder
		}
	}
	return ""
}
