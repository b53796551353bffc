package evaluate

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Each definition of an object gets a disposition, but the report and an approval have one entry for each name in
// each target. This file joins them.

// joinDefinitions keeps the strictest entry of each object.
func joinDefinitions(entries []Change) []Change {
	if !slices.ContainsFunc(entries, func(c Change) bool { return c.outcome != nil && len(c.outcome.Further) > 0 }) {
		return entries
	}
	return lists.Map(lists.GroupBy(entries, func(c Change) *apply.Outcome { return c.outcome }), strictestDefinition)
}

// strictestDefinition returns the strictest of an object's entries. Among equally strict ones, it prefers a deletion
// and then a definition that a controller applies. If the result needs an approval, it names the files of the other
// definitions that this approval accepts.
func strictestDefinition(entries []Change) Change {
	slices.SortStableFunc(entries, func(a, b Change) int {
		return cmp.Or(cmp.Compare(a.Disposition, b.Disposition), cmp.Compare(b.precedence, a.precedence))
	})
	first := entries[max(0, slices.IndexFunc(entries, Change.NeedsApproval))]
	if first.needed == nil {
		return first
	}
	otherFiles := lists.Distinct(lists.FilterMap(entries, func(c Change) (string, bool) { return c.File, c.needed != nil && c.File != first.File }))
	if len(otherFiles) > 0 {
		also := "; it also changes in " + lists.JoinAtMost(otherFiles, 3)
		first.Reason += also
		first.needed.request.Message += also
		first.needed.request.Note += also
	}
	// The approval of one release does not cover the definitions of another, or a plain file.
	if slices.ContainsFunc(entries, func(c Change) bool {
		return c.needed != nil && !slices.Equal(c.needed.coveredBy, first.needed.coveredBy)
	}) {
		first.needed.coveredBy = nil
	}
	return first
}

// precedence decides which of several definitions the report names.
type precedence int

const (
	plainDefinition precedence = iota
	appliedDefinition
	deletedPlainDefinition
	deletedAppliedDefinition
)

func precedenceOf(c *objectChange) precedence {
	isApplied := c.outcome != nil && slices.Concat(c.outcome.RenderedInHead, c.outcome.RenderedInBase)[0].Unit.IsControllerManaged()
	switch {
	case c.action == deleted && isApplied:
		return deletedAppliedDefinition
	case c.action == deleted:
		return deletedPlainDefinition
	case isApplied:
		return appliedDefinition
	}
	return plainDefinition
}
