package argocd

import (
	"slices"
	"strings"

	"github.com/bmatcuk/doublestar/v4"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/appset"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

func isGlob(name string) bool { return strings.ContainsAny(name, "*?[") }

// matchFiles lists the files that a glob, or a path with ApplicationSet placeholders, names. They are
// sorted, and callers must not edit the list: a chart is planned again for each file in it.
func (r *sourceBuild) matchFiles(s *render.Source, pattern string) []string {
	key := matchKey{s.Tree, pattern, manifest.Hash(lists.Map(r.clusters, func(c appset.Cluster) string { return c.Name })...)}
	return render.OncePerGraph(r.Graph, key, func() []string { return slices.Clip(r.searchFiles(s, pattern)) })
}

type matchKey struct {
	tree                  *revision.Tree
	pattern, clusterNames string
}

func (r *sourceBuild) searchFiles(s *render.Source, pattern string) []string {
	base, _ := doublestar.SplitPattern(pattern)
	match := func(name string) bool { return doublestar.MatchUnvalidated(pattern, name) }
	if appset.IsOpaque(pattern) {
		match = func(name string) bool { return appset.MayName(pattern, name, r.clusters) }
	}
	if appset.IsOpaque(base) {
		base = appset.FixedFolder(base)
	}
	return lists.SortedUnique(lists.Filter(s.Tree.Files(base), match))
}

// inGlobOrder sorts the matches of a pattern as Argo CD applies them. It uses the same
// library, which lists the files of a folder before those of its subfolders.
func inGlobOrder(pattern string, names []string) []string {
	if len(names) < 2 || appset.IsOpaque(pattern) {
		return names
	}
	files := map[string][]byte{}
	for _, name := range names {
		files[name] = nil
	}
	ordered, _ := doublestar.Glob(revision.FromFiles(files), pattern, doublestar.WithFilesOnly()) // it has matched before
	return ordered
}

// readPackagedFiles reads the files that are in a published chart.
func readPackagedFiles(files []helmFile, c *helm.Chart) []helmFile {
	var out []helmFile
	for _, f := range files {
		if !f.packaged {
			out = append(out, f)
			continue
		}
		if c == nil { // The caller wants only the values that are in git.
			continue
		}
		names := []string{f.Name}
		if isGlob(f.Name) && f.isValuesFile() {
			matches := lists.Filter(c.FileNames(), func(name string) bool { return doublestar.MatchUnvalidated(f.Name, name) })
			f.fromGlob = len(matches) > 0
			if f.fromGlob {
				names = inGlobOrder(f.Name, matches)
			}
		}
		for _, name := range names {
			text, found := c.File(name)
			out = append(out, helmFile{File: render.File{Name: name, Text: text}, parameter: f.parameter, missing: !found, fromGlob: f.fromGlob})
		}
	}
	return out
}

// withoutRepeats keeps each values file once, as Argo CD does since 3.4: where it is first named, or else
// where a glob first matches it. So [*.yaml, a.yaml] gives b.yaml and then a.yaml. With keepNamedRepeats,
// a file stays wherever it is named, as in earlier versions.
func withoutRepeats(files []helmFile, keepNamedRepeats bool) []helmFile {
	var kept []helmFile
	for _, f := range files {
		isSame := func(other helmFile) bool { return other.Name == f.Name && other.isValuesFile() }
		namesIt := func(other helmFile) bool { return isSame(other) && !other.fromGlob }

		var keep bool
		switch {
		case !f.isValuesFile():
			keep = true
		case f.fromGlob:
			keep = !slices.ContainsFunc(files, namesIt) && !slices.ContainsFunc(kept, isSame)
		default:
			keep = keepNamedRepeats || !slices.ContainsFunc(kept, isSame)
		}
		if keep {
			kept = append(kept, f)
		}
	}
	return kept
}

// hasRepeats reports whether a values file is named twice, so that the version of Argo CD may matter.
func hasRepeats(files []helmFile) bool {
	return len(withoutRepeats(files, false)) != len(withoutRepeats(files, true))
}
