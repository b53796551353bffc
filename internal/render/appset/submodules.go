package appset

import (
	"path"
	"slices"
	"strings"

	"github.com/bmatcuk/doublestar/v4"
)

// PartialRepository is a Repository that may lack the files of submodules, which Argo CD checks out.
type PartialRepository interface {
	Repository
	// MissingSubmodules lists the paths of those submodules.
	MissingSubmodules() []string
	// NeedSubmodule records that a generator may find something in one of them.
	NeedSubmodule(name string)
}

func needSubmodules(repo Repository, patterns []pathPattern) {
	partial, ok := repo.(PartialRepository)
	if !ok {
		return
	}
	for _, name := range partial.MissingSubmodules() {
		if maySelectIn(name, patterns) {
			partial.NeedSubmodule(name)
		}
	}
}

// maySelectIn reports whether a generator may select a submodule or a path in it. Excluding the submodule
// itself does not exclude those paths.
func maySelectIn(submodule string, patterns []pathPattern) bool {
	isExcluded := slices.ContainsFunc(patterns, func(p pathPattern) bool { return p.Exclude && matchGlob(p.Path, submodule) })
	return slices.ContainsFunc(patterns, func(p pathPattern) bool {
		selectsItself := !isExcluded && matchGlob(p.Path, submodule)
		return !p.Exclude && (selectsItself || leadsInto(p.Path, submodule))
	})
}

// leadsInto is true for the pattern sites/*/config.json and the submodule sites/east. A single * stops at a
// slash, because only git ls-files lets it go further, and that command does not enter submodules.
func leadsInto(pattern, submodule string) bool {
	elements := strings.Split(path.Join("/", pattern)[1:], "/")
	for i, folder := range strings.Split(submodule, "/") {
		if elements[i] == "**" || IsOpaque(elements[i]) {
			return true
		}
		if i == len(elements)-1 || !doublestar.MatchUnvalidated(elements[i], folder) {
			return false
		}
	}
	return true
}
