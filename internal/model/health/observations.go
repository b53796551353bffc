package health

import (
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Observation is an abnormal condition, a failure message or an Event. It need not be a cause.
type Observation struct {
	Link
	// At is when it changed or was last seen, zero if that is not recorded.
	At time.Time
}

// Observe adds to an assessment all that is abnormal in the pool's objects, and returns those objects.
// Assess leaves that out, because a table of a fleet shows none of it.
func Observe(r *Report) []*model.Object {
	if r.Pool == nil {
		return nil
	}

	t := r.wholeTree()
	objects := t.Objects()
	r.Assessment.observations = ranked(append(lists.Concat(objects, chain.EvidenceOf), chain.FormerEvidence(t)...))

	r.unobserved = tree.Missing(objects...)
	for _, o := range t.Owners {
		r.unobserved = append(r.unobserved, t.Lacking(allOf(EventKind, o.Object))...)
	}
	return lists.Map(objects, func(o *tree.Object) *model.Object { return o.Object })
}

// ObservationsOf lists what Observe has found, what says most first.
func ObservationsOf(a Assessment) []Observation { return a.observations }

// Unobserved lists the objects that Observe would have read, but are not in the input.
func Unobserved(r *Report) []model.Reference { return fewRequests(r.unobserved) }

// ObserveOthers lists all that is abnormal in objects that belong to no pool, such as a spare host.
func ObserveOthers(s *model.Snapshot, objects []*model.Object) []Observation {
	var relations Relations
	var all []chain.Evidence
	for _, o := range objects {
		all = append(all, chain.EvidenceOf(tree.Alone(s, &relations, o))...)
	}
	return ranked(all)
}

func (r *Report) wholeTree() *tree.Tree {
	in := r.forTree(nil)
	in.Whole = true
	return tree.Build(in)
}

// ranked counts the objects of a kind that report the same.
func ranked(all []chain.Evidence) []Observation {
	slices.SortStableFunc(all, chain.CompareEvidence)

	var out []Observation
	for _, group := range lists.Groups(all, func(e chain.Evidence) string { return e.Object.Kind + " " + e.Text() }) {
		objects := lists.Distinct(lists.Map(group, func(e chain.Evidence) *model.Object { return e.Object }))

		link := newLink(group[0].Link)
		link.Alike = len(objects) - 1
		out = append(out, Observation{Link: link, At: group[0].Time()})
	}
	return out
}
