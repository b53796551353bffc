// Package lists forwards to internal/util/lists, whose documentation has the details.
//
// This package is kept for compatibility. New programs should use package plugin.
package lists

import (
	"cmp"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Map calls [lists.Map].
func Map[S ~[]E, E, T any](list S, f func(E) T) []T { return lists.Map(list, f) }

// Filter calls [lists.Filter].
func Filter[S ~[]E, E any](list S, keep func(E) bool) S { return lists.Filter(list, keep) }

// Pick calls [lists.Pick].
func Pick[S ~[]E, E, T any](list S, f func(E) (T, bool)) []T { return lists.FilterMap(list, f) }

// Concat calls [lists.Concat].
func Concat[S ~[]E, E, T any](list S, f func(E) []T) []T { return lists.FlatMap(list, f) }

// Distinct calls [lists.Distinct].
func Distinct[S ~[]E, E comparable](list S) S { return lists.Distinct(list) }

// Groups calls [lists.Groups].
func Groups[S ~[]E, E any, K comparable](list S, key func(E) K) []S { return lists.GroupBy(list, key) }

// Set calls [lists.Set].
func Set[S ~[]E, E cmp.Ordered](list S) []E { return lists.SortedUnique(list) }

// Few calls [lists.Few].
func Few(names []string, most int) string { return lists.JoinAtMost(names, most) }
