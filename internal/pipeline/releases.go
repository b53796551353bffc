package pipeline

import (
	"path/filepath"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// releasesInside lists the entries of the setting `releases` (Helm releases that a script installs)
// that have a values file in this location. Their paths become relative to its root.
func (l *location) releasesInside(entries []render.Release) []render.Release {
	inside := func(name string) bool { return name != ".." && !strings.HasPrefix(name, "../") }
	var out []render.Release
	for _, entry := range entries {
		entry = entry.WithPaths(func(name string) string {
			abs, _ := realPath(name) // the working directory has been found before
			return relative(l.root, abs)
		})
		if slices.ContainsFunc(entry.Values, inside) {
			out = append(out, entry)
		}
	}
	return out
}

// includesReleaseFile reports whether a file of a release is among the paths, or below one.
func includesReleaseFile(paths []string, entries []render.Release) bool {
	for _, name := range paths {
		dir, _ := realPath(name) // it was just read
		for _, file := range lists.FlatMap(entries, render.Release.Files) {
			if abs, err := realPath(file); err == nil && revision.Within(filepath.ToSlash(abs), filepath.ToSlash(dir)) {
				return true
			}
		}
	}
	return false
}

// matchReleases gives each side the entries that only the other has, so that neither adding nor
// removing an entry hides a change.
func matchReleases(head, base *render.Input) {
	headEntries := withMergedHiddenKeys(head.Releases, base.Releases)
	baseEntries := withMergedHiddenKeys(base.Releases, head.Releases)
	head.Releases = headEntries
	base.Releases = baseEntries

	declared := lists.FlatMap(baseEntries, func(entry render.Release) []string { return entry.Values })
	for _, entry := range headEntries {
		if !slices.ContainsFunc(baseEntries, entry.Is) && !isNewRelease(entry, declared, head.Tree, base.Tree) {
			entry.State = render.Adopted // a script may already have installed it from the base
			wasNotAdded := func(name string) bool { return base.Tree.IsFile(name) || !head.Tree.IsFile(name) }
			entry.Values = lists.Filter(entry.Values, wasNotAdded)
			base.Releases = append(slices.Clip(base.Releases), entry)
		}
	}
	for _, entry := range baseEntries {
		if !slices.ContainsFunc(headEntries, entry.Is) {
			entry.State = render.Removed
			head.Releases = append(slices.Clip(head.Releases), entry)
		}
	}
}

// withMergedHiddenKeys lets a values file that is not in git contain every key that either side
// declares for it. Both sides use the same file, and a change must not pass by declaring fewer keys.
func withMergedHiddenKeys(entries, others []render.Release) []render.Release {
	entries = slices.Clone(entries)
	for i, entry := range entries {
		j := slices.IndexFunc(others, entry.Is)
		if j < 0 {
			continue
		}

		other := others[j]
		merged := map[string][]string{}
		for name, keys := range entry.HiddenKeys {
			otherKeys, otherDeclaresKeys := other.HiddenKeys[name]
			if otherDeclaresKeys || !slices.Contains(other.Values, name) { // otherwise the file may have any key
				merged[name] = lists.SortedUnique(slices.Concat(keys, otherKeys))
			}
		}
		entries[i].HiddenKeys = merged
	}
	return entries
}

// isNewRelease reports whether an added entry cannot have been installed from the base: it adds a
// values file of its own, and its other files are unchanged and declared by other entries.
func isNewRelease(entry render.Release, declared []string, head, base *revision.Tree) bool {
	addsValuesFile := false
	for _, name := range entry.Values {
		switch {
		case !base.IsFile(name):
			addsValuesFile = addsValuesFile || head.IsFile(name)
		case !slices.Contains(declared, name), base.ID(name) != head.ID(name):
			return false
		}
	}
	return addsValuesFile
}

// withExistingReleases keeps the releases whose values files exist in the tree. A replay of history
// needs that, because it takes the entries from the work tree for every commit.
func withExistingReleases(in render.Input) render.Input {
	in.Releases = lists.Filter(in.Releases, func(entry render.Release) bool { return slices.ContainsFunc(entry.Values, in.Tree.IsFile) })
	return in
}
