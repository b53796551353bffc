package check

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/access"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/evidence"
)

// refusedReads are the kinds that the cluster refused to show. Each leads to several notes and findings, but
// one edit of a role resolves them all, so Next has one step for them.
type refusedReads []model.Problem

// hasRemedy reports whether advice is that of one of the refusals. A note that results from a refusal is
// recognized by that advice.
func (r refusedReads) hasRemedy(advice string) bool {
	return slices.ContainsFunc(r, func(p model.Problem) bool { return display.Clean(p.How) == display.Clean(advice) })
}

func (r refusedReads) causeAnyOf(notes []model.NotEvaluated) bool {
	return slices.ContainsFunc(notes, func(n model.NotEvaluated) bool { return r.hasRemedy(n.How) })
}

// remedy is the advice for all refusals together, or "" if there are none.
func (r refusedReads) remedy() string {
	if len(r) == 0 {
		return ""
	}
	return display.Clean(access.Advice(lists.Map(r, func(p model.Problem) access.Refusal { return p.Refusal })...))
}

// joinNotes replaces the notes about the refusals by one. A single note stays as it is.
func (r refusedReads) joinNotes(notes []model.NotEvaluated) []model.NotEvaluated {
	others := lists.Filter(notes, func(n model.NotEvaluated) bool { return !r.hasRemedy(n.How) })
	if len(notes)-len(others) < 2 {
		return notes
	}
	reasons := lists.SortedUnique(lists.Map(r, func(p model.Problem) string { return p.Message }))
	id := evidence.OptionalRead
	if slices.ContainsFunc(r, func(p model.Problem) bool { return p.Evidence != evidence.OptionalRead }) {
		id = evidence.LiveRead
	}
	return append(others, model.NotEvaluated{ID: id, Because: strings.Join(reasons, "; "), How: r.remedy()})
}
