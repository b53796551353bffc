package pipeline

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// CopiesOfRemovedFiles lists for each removed file the new files that it may have become without an edit. They have
// its content, and their path does not end more like that of another removed file:
//
//	shop/values-test.yaml  size: small   ->   charts/shop/values-test.yaml  size: small
//	shop/values-prod.yaml  size: small   ->   charts/shop/values-prod.yaml  size: large
//
// Here the new values-test.yaml is no copy of values-prod.yaml, whose edit it would otherwise hide.
func (c *Change) CopiesOfRemovedFiles() map[string][]string {
	var removed []string
	endsRemovedPath := map[string]bool{}
	for name, f := range c.Files {
		if f.InBase() && !f.InHead() {
			removed = append(removed, name)
			for _, suffix := range pathSuffixes(name) {
				endsRemovedPath[suffix] = true
			}
		}
	}

	// A new file may stem from the removed files that have its content, and the longest suffix that any has.
	type origin struct{ contentID, suffix string }
	added := map[origin][]string{}
	for name, f := range c.Files {
		suffixes := pathSuffixes(name)
		if i := slices.IndexFunc(suffixes, func(suffix string) bool { return endsRemovedPath[suffix] }); i >= 0 && !f.InBase() {
			key := origin{f.head.Tree.ID(f.name), suffixes[i]}
			added[key] = append(added[key], name)
		}
	}

	copies := map[string][]string{}
	for _, name := range removed {
		f := c.Files[name]
		id := f.base.Tree.ID(f.name)
		copies[name] = lists.FlatMap(pathSuffixes(name), func(suffix string) []string { return added[origin{id, suffix}] })
	}
	return copies
}

// pathSuffixes returns "a/b.yaml", "b.yaml" and "" for the path a/b.yaml.
func pathSuffixes(name string) []string {
	suffixes := []string{name}
	for name != "" {
		_, name, _ = strings.Cut(name, "/")
		suffixes = append(suffixes, name)
	}
	return suffixes
}
