package pipeline

import (
	"path/filepath"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/realpath"
)

// matchReleases makes the setting `releases` comparable between head and base. An entry of that setting
// declares a Helm release that a script installs, with its chart and values files.
//
// A pull request can edit the setting too. If it adds an entry and edits that release's values, the release
// would look like a new install, although its pools exist and will roll. So each side gets the entries
// that only the other has.
func matchReleases(head, base *render.Input) {
	headEntries := withMergedHiddenKeys(head.Releases, base.Releases)
	baseEntries := withMergedHiddenKeys(base.Releases, head.Releases)
	base.Releases = append(slices.Clip(baseEntries), adoptedReleases(headEntries, baseEntries, head.Tree, base.Tree)...)
	head.Releases = append(slices.Clip(headEntries), removedReleases(headEntries, baseEntries)...)
}

// adoptedReleases lists the added entries that a script may already have installed from the base. They
// lack the values files that the change adds.
func adoptedReleases(headEntries, baseEntries []render.Release, head, base *revision.Tree) []render.Release {
	declaredInBase := lists.FlatMap(baseEntries, func(entry render.Release) []string { return entry.Values })
	wasNotAdded := func(name string) bool { return base.IsFile(name) || !head.IsFile(name) }

	var adopted []render.Release
	for _, entry := range headEntries {
		if !slices.ContainsFunc(baseEntries, entry.Is) && !isNewRelease(entry, declaredInBase, head, base) {
			entry.State = render.Adopted
			entry.Values = lists.Filter(entry.Values, wasNotAdded)
			adopted = append(adopted, entry)
		}
	}
	return adopted
}

func removedReleases(headEntries, baseEntries []render.Release) []render.Release {
	var removed []render.Release
	for _, entry := range baseEntries {
		if !slices.ContainsFunc(headEntries, entry.Is) {
			entry.State = render.Removed
			removed = append(removed, entry)
		}
	}
	return removed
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

// withMergedHiddenKeys merges what the two sides declare about values files that are not in git, such as
// one with credentials. HiddenKeys lists the keys that such a file sets. Without a list, it may set any.
// Both sides use the same file, so a change must not pass by declaring fewer keys.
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
			maySetAnyKey := !otherDeclaresKeys && slices.Contains(other.Values, name)
			if !maySetAnyKey {
				merged[name] = lists.SortedUnique(slices.Concat(keys, otherKeys))
			}
		}
		entries[i].HiddenKeys = merged
	}
	return entries
}

// releasesInside lists the entries that have a values file in this repository. Their paths become relative
// to its root.
func (l *location) releasesInside(entries []render.Release) []render.Release {
	inside := func(name string) bool { return name != ".." && !strings.HasPrefix(name, "../") }
	var out []render.Release
	for _, entry := range entries {
		entry = entry.WithPaths(func(name string) string {
			abs, _ := realpath.Resolve(name) // the working directory has been found before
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
		dir, _ := realpath.Resolve(name) // it was just read
		for _, file := range lists.FlatMap(entries, render.Release.Files) {
			if abs, err := realpath.Resolve(file); err == nil && revision.Within(filepath.ToSlash(abs), filepath.ToSlash(dir)) {
				return true
			}
		}
	}
	return false
}

// withExistingReleases keeps the releases whose values files exist in the tree. A replay of history
// needs that, because it takes the entries from the work tree for every commit.
func withExistingReleases(in render.Input) render.Input {
	in.Releases = lists.Filter(in.Releases, func(entry render.Release) bool { return slices.ContainsFunc(entry.Values, in.Tree.IsFile) })
	return in
}
