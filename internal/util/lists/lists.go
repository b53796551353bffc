// Package lists has the functions on slices that the standard library lacks.
package lists

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
)

// Map returns the result of f for each element, or nil for an empty list.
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

// Filter returns a new list of the elements for which keep is true, or nil if there are none.
func Filter[S ~[]E, E any](list S, keep func(E) bool) S {
	var out S
	for _, x := range list {
		if keep(x) {
			out = append(out, x)
		}
	}
	return out
}

// FilterMap returns the results of f for which it also returns true, or nil if there are none.
func FilterMap[S ~[]E, E, T any](list S, f func(E) (T, bool)) []T {
	var out []T
	for _, x := range list {
		if result, ok := f(x); ok {
			out = append(out, result)
		}
	}
	return out
}

// FlatMap returns the results of f for all elements, concatenated.
func FlatMap[S ~[]E, E, T any](list S, f func(E) []T) []T { return slices.Concat(Map(list, f)...) }

// Find returns the first element that matches, or the zero value.
func Find[S ~[]E, E any](list S, matches func(E) bool) (found E, ok bool) {
	if i := slices.IndexFunc(list, matches); i >= 0 {
		return list[i], true
	}
	return found, false
}

// First returns the first element, or the zero value for an empty list.
func First[S ~[]E, E any](list S) (first E) {
	if len(list) > 0 {
		return list[0]
	}
	return first
}

// NonNil returns the list, or an empty one that JSON shows as [].
func NonNil[E any](list []E) []E {
	if list == nil {
		return []E{}
	}
	return list
}

// Set returns a map that is true for each element.
func Set[S ~[]E, E comparable](list S) map[E]bool {
	set := make(map[E]bool, len(list))
	for _, x := range list {
		set[x] = true
	}
	return set
}

// Distinct returns a new list that has only the first occurrence of each element.
func Distinct[S ~[]E, E comparable](list S) S {
	seen := map[E]bool{}
	return Filter(list, func(x E) bool {
		known := seen[x]
		seen[x] = true
		return !known
	})
}

// GroupBy groups the elements by key. The groups are in the order of their first elements.
func GroupBy[S ~[]E, E any, K comparable](list S, key func(E) K) []S {
	// Counting first keeps a large group from being copied as it grows.
	groupByKey := map[K]int{}
	groupOf := make([]int, len(list))
	var sizes []int
	for i, x := range list {
		k := key(x)
		group, seen := groupByKey[k]
		if !seen {
			group = len(sizes)
			groupByKey[k] = group
			sizes = append(sizes, 0)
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

// SortedUnique returns a sorted copy of the list without duplicates.
func SortedUnique[S ~[]E, E cmp.Ordered](list S) []E {
	sorted := append([]E(nil), list...)
	slices.Sort(sorted)
	return slices.Compact(sorted)
}

// JoinAtMost joins the first names with commas and counts the rest, as in "a, b and 3 more".
func JoinAtMost(names []string, limit int) string {
	if len(names) <= limit {
		return strings.Join(names, ", ")
	}
	return fmt.Sprintf("%s and %d more", strings.Join(names[:limit], ", "), len(names)-limit)
}

// ContainsAny reports whether the list contains one of the wanted elements.
func ContainsAny[E comparable](list []E, wanted ...E) bool {
	return slices.ContainsFunc(list, func(x E) bool { return slices.Contains(wanted, x) })
}

// ContainsFold reports whether the list contains the text, ignoring case.
func ContainsFold(list []string, text string) bool {
	return slices.ContainsFunc(list, func(s string) bool { return strings.EqualFold(s, text) })
}

// JoinWithAnd returns a text such as "a, b and c".
func JoinWithAnd(names []string) string {
	last := len(names) - 1
	if last < 1 {
		return strings.Join(names, "")
	}
	return strings.Join(names[:last], ", ") + " and " + names[last]
}

// Pointers returns a pointer to each element.
func Pointers[E any](list []E) []*E {
	out := make([]*E, len(list))
	for i := range list {
		out[i] = &list[i]
	}
	return out
}

// SortedKeyUnion returns the keys that either map has.
func SortedKeyUnion[V any](a, b map[string]V) []string {
	return SortedUnique(slices.AppendSeq(slices.Collect(maps.Keys(a)), maps.Keys(b)))
}

// Prefixed returns the texts, each with the prefix.
func Prefixed(prefix string, texts []string) []string {
	return Map(texts, func(text string) string { return prefix + text })
}
