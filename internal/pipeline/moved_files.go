package pipeline

import (
	"strings"
)

// CopiesOfRemovedFiles lists for each removed file the new files that it may have become without an edit. They have
// its content, and neither path has a better match, which is one with a longer common end:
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
			for suffix := name; suffix != ""; _, suffix, _ = strings.Cut(suffix, "/") {
				endsRemovedPath[suffix] = true
			}
		}
	}

	type origin struct{ contentID, suffix string }
	added, endsNewPath := map[origin][]string{}, map[string]bool{}
	for name, f := range c.Files {
		if !f.InBase() {
			key := origin{f.head.Tree.ID(f.name), longestSuffix(name, endsRemovedPath)}
			added[key] = append(added[key], name)
			endsNewPath[key.suffix] = true
		}
	}

	copies := map[string][]string{}
	for _, name := range removed {
		f := c.Files[name]
		copies[name] = added[origin{f.base.Tree.ID(f.name), longestSuffix(name, endsNewPath)}]
	}
	return copies
}

// longestSuffix returns the longest suffix of a path that is in a set, or "".
func longestSuffix(name string, set map[string]bool) string {
	for name != "" && !set[name] {
		_, name, _ = strings.Cut(name, "/")
	}
	return name
}
