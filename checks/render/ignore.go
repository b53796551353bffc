package render

import (
	"fmt"
	"strings"

	"github.com/bmatcuk/doublestar/v4"
)

// Globs are patterns over JSON pointers: * stays inside one key, ** crosses
// keys. A pattern that matches a map or list covers everything below it.
type Globs []string

// Validate reports the first malformed pattern.
func (g Globs) Validate() error {
	for _, pattern := range g {
		firstByte := pattern[:min(1, len(pattern))]
		mayMatchLeadingSlash := strings.ContainsAny(firstByte, `/*?[{\`)
		if !doublestar.ValidatePattern(pattern) || !mayMatchLeadingSlash {
			return fmt.Errorf("%q is not a valid glob over JSON pointers such as /data/host*", pattern)
		}
	}
	return nil
}

// Match reports whether a pattern matches the path or any of its parents.
func (g Globs) Match(path string) bool {
	for _, pattern := range g {
		if !mayMatch(pattern, path) {
			continue
		}
		for at := path; at != ""; at = at[:strings.LastIndexByte(at, '/')] {
			if doublestar.MatchUnvalidated(pattern, at) {
				return true
			}
		}
	}
	return false
}

// mayMatch is a fast check that returns false if the pattern's literal prefix differs from the path.
func mayMatch(pattern, path string) bool {
	for i := range min(len(pattern), len(path)) {
		switch pattern[i] {
		case '*', '?', '[', '{', '\\':
			return true
		case path[i]: // equal so far
		default:
			return false
		}
	}
	return true
}

// dropIgnored removes the matching paths, and containers that had nothing else. Otherwise an object
// with only an ignored annotation would differ from one without annotations. Parents must come before
// their children in entries.
func dropIgnored(entries []Entry, globs Globs) []Entry {
	if len(globs) == 0 {
		return entries
	}

	children, keptChildren := map[string]int{}, map[string]int{}
	keep := make([]bool, len(entries))
	// Walk backwards, so that a container's children are decided before the container itself.
	for i := len(entries) - 1; i >= 0; i-- {
		e := entries[i]
		keep[i] = !globs.Match(e.Path)
		if children[e.Path] > 0 && keptChildren[e.Path] == 0 {
			keep[i] = false
		}

		if e.Path == "" {
			continue
		}
		parent := e.Path[:strings.LastIndexByte(e.Path, '/')]
		children[parent]++
		if keep[i] {
			keptChildren[parent]++
		}
	}

	out := make([]Entry, 0, len(entries))
	for i, e := range entries {
		if keep[i] {
			out = append(out, e)
		}
	}
	return out
}
