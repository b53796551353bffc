// Package lists has what package slices lacks.
package lists

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// Map is what a function makes of each element, nil for an empty list.
func Map[S ~[]E, E, T any](list S, f func(E) T) []T {
	if len(list) == 0 {
		return nil
	}
	out := make([]T, len(list))
	for i, x := range list {
		out[i] = f(x)
	}
	return out
}

// Filter is a new list of the elements that are kept, nil without any.
func Filter[S ~[]E, E any](list S, keep func(E) bool) S {
	var out S
	for _, x := range list {
		if keep(x) {
			out = append(out, x)
		}
	}
	return out
}

// Pick is what a function makes of the elements for which it says so, nil without any.
func Pick[S ~[]E, E, T any](list S, f func(E) (T, bool)) []T {
	var out []T
	for _, x := range list {
		if made, ok := f(x); ok {
			out = append(out, made)
		}
	}
	return out
}

// Concat puts together what a function finds for each element.
func Concat[S ~[]E, E, T any](list S, f func(E) []T) []T { return slices.Concat(Map(list, f)...) }

// Distinct is a new list with each element once, where it stands first.
func Distinct[S ~[]E, E comparable](list S) S {
	seen := map[E]bool{}
	return Filter(list, func(x E) bool {
		known := seen[x]
		seen[x] = true
		return !known
	})
}

// Groups puts elements with the same key together, in the order of the first of each.
func Groups[S ~[]E, E any, K comparable](list S, key func(E) K) []S {
	// Counting first keeps a large group from being copied as it grows.
	at, groupOf := map[K]int{}, make([]int, len(list))
	var sizes []int
	for i, x := range list {
		k := key(x)
		group, seen := at[k]
		if !seen {
			group = len(sizes)
			at[k], sizes = group, append(sizes, 0)
		}
		groupOf[i] = group
		sizes[group]++
	}
	var out []S
	for _, size := range sizes {
		out = append(out, make(S, 0, size))
	}
	for i, x := range list {
		out[groupOf[i]] = append(out[groupOf[i]], x)
	}
	return out
}

// Set is a new list, sorted and without repetitions.
func Set[S ~[]E, E cmp.Ordered](list S) []E {
	sorted := append([]E(nil), list...)
	slices.Sort(sorted)
	return slices.Compact(sorted)
}

// Few names the first ones in a sentence and counts the rest.
func Few(names []string, most int) string {
	if len(names) <= most {
		return strings.Join(names, ", ")
	}
	return fmt.Sprintf("%s and %d more", strings.Join(names[:most], ", "), len(names)-most)
}

// ContainsFold reports whether a list has a text, in any case.
func ContainsFold(list []string, text string) bool {
	return slices.ContainsFunc(list, func(s string) bool { return strings.EqualFold(s, text) })
}
