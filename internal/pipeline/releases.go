package pipeline

import (
	"path/filepath"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// releases lists the entries that have a values file in the location, with the paths of its tree.
func (l *location) releases(entries []render.Release) []render.Release {
	inside := func(name string) bool { return name != ".." && !strings.HasPrefix(name, "../") }
	var out []render.Release
	for _, entry := range entries {
		entry = entry.WithPaths(func(name string) string {
			abs, _ := realPath(name) // the working directory has been found before
			return relative(l.top, abs)
		})
		if slices.ContainsFunc(entry.Values, inside) {
			out = append(out, entry)
		}
	}
	return out
}

// namesRelease reports whether a file of an entry is among the paths, or below one.
func namesRelease(paths []string, entries []render.Release) bool {
	for _, name := range paths {
		dir, _ := realPath(name) // it was just read
		for _, file := range lists.Concat(entries, render.Release.Files) {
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
	now := withKeysOfBoth(head.Releases, base.Releases)
	before := withKeysOfBoth(base.Releases, head.Releases)
	head.Releases = now
	base.Releases = before

	declared := lists.Concat(before, func(entry render.Release) []string { return entry.Values })
	for _, entry := range now {
		if !slices.ContainsFunc(before, entry.Is) && !isNewRelease(entry, declared, head.Tree, base.Tree) {
			entry.State = render.Adopted
			entry.Values = lists.Filter(entry.Values, func(name string) bool { return base.Tree.IsFile(name) || !head.Tree.IsFile(name) })
			base.Releases = append(slices.Clip(base.Releases), entry)
		}
	}
	for _, entry := range before {
		if !slices.ContainsFunc(now, entry.Is) {
			entry.State = render.Removed
			head.Releases = append(slices.Clip(head.Releases), entry)
		}
	}
}

// withKeysOfBoth lets a hidden file hold every key that either side allows it. It is one file for
// both, and a change must not pass by saying that the file holds less.
func withKeysOfBoth(entries, others []render.Release) []render.Release {
	entries = slices.Clone(entries)
	for i, entry := range entries {
		j := slices.IndexFunc(others, entry.Is)
		if j < 0 {
			continue
		}

		other := others[j]
		joined := map[string][]string{}
		for name, keys := range entry.HiddenKeys {
			otherKeys, limited := other.HiddenKeys[name]
			if limited || !slices.Contains(other.Values, name) {
				joined[name] = lists.Set(slices.Concat(keys, otherKeys))
			}
		}
		entries[i].HiddenKeys = joined
	}
	return entries
}

// isNewRelease reports whether an added entry cannot have been installed from the base: it brings
// a values file of its own, and takes from the base only unchanged files that other entries declare.
func isNewRelease(entry render.Release, declared []string, head, base *revision.Tree) bool {
	bringsFile := false
	for _, name := range entry.Values {
		switch {
		case !base.IsFile(name):
			bringsFile = bringsFile || head.IsFile(name)
		case !slices.Contains(declared, name), base.ID(name) != head.ID(name):
			return false
		}
	}
	return bringsFile
}

// withExistingReleases is for a replay, whose entries are those of the work tree: a release
// exists in the commits that have its values.
func withExistingReleases(in render.Input) render.Input {
	in.Releases = lists.Filter(in.Releases, func(entry render.Release) bool { return slices.ContainsFunc(entry.Values, in.Tree.IsFile) })
	return in
}
