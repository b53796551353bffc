package render

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// The path of a Flux or Argo CD object starts at the root of its repository. That is usually the top of the
// git work tree, but a folder that the user names may hold a copy of a repository:
//
//	-f clusters        clusters/flux.yaml has the path ./clusters/prod   the root is the top
//	-f examples/fleet  examples/fleet/flux.yaml has the path ./prod      the root is examples/fleet
//
// If each path could choose among Input.Roots, the mistake ./prod would be valid in the first example too. So
// all objects of a folder get one root, in both revisions, and pass it on to the objects that they apply.
// roots_outside.go decides when an object outside a named folder reads from it.

// RootOf returns the folder at which the unit's paths start, and whether a path exists there in either revision.
func (r *Recipe) RootOf(neededPath string) (root string, found bool) {
	return r.Graph.rootOf(r.useOf(neededPath))
}

// SourceRoots lists the folders at which the paths of the unit's Flux or Argo CD object may start.
func (u *Unit) SourceRoots() []string {
	if u.node == nil {
		return nil
	}
	g := u.node.Graph
	return lists.Distinct(slices.Concat(g.rootsFor(u.node.rootFile()), lists.FilterMap(u.node.openedPaths, g.rootOf)))
}

// rootOf is Recipe.RootOf for any object.
func (g *Graph) rootOf(use pathUse) (root string, found bool) {
	for _, root := range g.rootsFor(use.rootFile) {
		if g.hasPath(root, use.path) {
			return root, true
		}
	}
	for _, root := range g.otherRootsWith(use) {
		if !g.lacksFolderPrefix(use, root) {
			return root, true
		}
	}
	return cmp.Or(g.chosenRoot(use.rootFile), "."), false
}

// rootInSource is RootOf for the repository at a normalized URL. The URL of a git remote leaves no doubt that
// paths start at the top, even if a mistaken path is the only one in its folder.
func (r *Recipe) rootInSource(url, neededPath string) (root string, found bool) {
	g := r.Graph
	root, found = r.RootOf(neededPath)
	if root == "." || !slices.Contains(g.RemoteURLs, url) {
		return root, found
	}
	if g.Roots[0] == "." && !g.rootEvidenceOf(g.Tree, root).copiesTop { // The root "." is the work tree.
		return ".", g.hasPath(".", neededPath)
	}
	return root, found
}

func (g *Graph) hasPath(root, neededPath string) bool {
	name := pathFrom(root, neededPath)
	return g.Tree.Exists(name) || g.otherRevisionHas(name)
}

// startsOnlyAt reports whether a path exists from root, but not from otherRoot.
func (g *Graph) startsOnlyAt(root, otherRoot, neededPath string) bool {
	return g.hasPath(root, neededPath) && !g.hasPath(otherRoot, neededPath)
}

// pathFrom returns the file or folder that a path names from a root. Of a glob, it takes only the fixed start.
func pathFrom(root, neededPath string) string {
	neededPath, _, _ = strings.Cut(neededPath, "*")
	return path.Join(root, path.Join("/", neededPath))
}

// rootsFor lists the roots to try for the objects of a file. The chosen root rules out those inside and beside it.
// Those around it remain, since the choice does not see the paths that a patch or a chart sets.
func (g *Graph) rootsFor(file string) []string {
	chosen := g.chosenRoot(file)
	if chosen == "" {
		return g.possibleRoots(file)
	}
	roots := lists.Distinct(append([]string{chosen}, g.rootsAround(chosen)...))
	if len(roots) > 1 && g.rootEvidenceOf(g.Tree, chosen).copiesTop {
		return []string{chosen} // An export of one commit must not read the files of another.
	}
	return roots
}

type rootOfFolderKey string

// chosenRoot returns the root for the objects of a file. It is "" if no manifest in the file's folder has a
// path that exists in or above that folder, as with `-f applications -f checkout`.
func (g *Graph) chosenRoot(file string) string {
	possible, around := g.possibleRoots(file), g.rootsAround(file)
	switch {
	case len(possible) == 1:
		return possible[0]
	case len(around) == 0, g.isPiped(file):
		return ""
	}
	folder := innermost(around)
	return OncePerGraph(g, rootOfFolderKey(folder), func() string { return g.chooseRoot(folder) })
}

// possibleRoots lists the roots around a file, and then the others if the user has named the file too. So with
// `-f eu`, the objects of a second copy in the folder us do not apply the files of eu.
func (g *Graph) possibleRoots(file string) []string {
	switch {
	case len(g.Roots) < 2, g.isPiped(file):
		return g.Roots
	case g.Selected(file):
		return lists.Distinct(slices.Concat(g.rootsAround(file), g.Roots))
	}
	return g.rootsAround(file)
}

func (g *Graph) rootsAround(name string) []string {
	return lists.Filter(g.Roots, func(root string) bool { return revision.Within(name, root) })
}

// isPiped is true for the file name of objects that are not from the revision, and so are in no folder.
func (g *Graph) isPiped(file string) bool { return file == "" || !g.Tree.Exists(file) }

// innermost returns the deepest of some nested folders.
func innermost(folders []string) string {
	deepest := folders[0]
	for _, folder := range folders {
		if revision.Within(folder, deepest) {
			deepest = folder
		}
	}
	return deepest
}

// chooseRoot returns the root for the objects of a folder, or "" if their paths show none. If the revisions
// disagree, the outer root wins: the change then makes or corrects a mistake such as ./prod.
func (g *Graph) chooseRoot(folder string) string {
	root := g.chooseRootIn(g.Tree, folder)
	if !g.isComparison() {
		return root
	}
	other := g.chooseRootIn(g.Other, folder)
	if root == "" || other != "" && revision.Within(root, other) {
		return other
	}
	return root
}

// chooseRootIn is chooseRoot for one revision. An inner root must have all the paths that an outer one has.
// Of two roots with the same paths, the first in Input.Roots wins.
func (g *Graph) chooseRootIn(t *revision.Tree, folder string) string {
	evidence := g.rootEvidenceOf(t, folder)
	if evidence.copiesTop {
		return folder
	}

	var best string
	var pathsOfBest []string
	for _, root := range g.rootsAround(folder) {
		paths := lists.Filter(evidence.paths, func(name string) bool { return g.hasPath(root, name) })
		inEither := len(lists.Distinct(slices.Concat(paths, pathsOfBest)))
		findsMore, findsAll := inEither > len(pathsOfBest), inEither == len(paths)
		if findsMore && (findsAll || revision.Within(best, root)) {
			best, pathsOfBest = root, paths
		}
	}
	if best == "" && g.hasValueFromTop(t, folder) {
		return "."
	}
	return best
}
