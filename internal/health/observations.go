package health

import (
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Observation is an abnormal condition, a failure message or an Event. It need not be a cause.
type Observation struct {
	Link
	// At is when it changed or was last seen, zero if that is not recorded.
	At time.Time
}

// Observe adds everything abnormal in the pool's objects to the report, and returns those objects.
// Assess skips that work, because the table of many pools does not show it.
func Observe(r *Report) []*model.Object {
	if r.Pool == nil {
		return nil
	}

	t := r.fullTree()
	objects := t.Objects()
	r.Assessment.Observations = rankObservations(append(lists.FlatMap(objects, chain.EvidenceOf), chain.EvidenceOfFormerMachines(t)...))

	r.missingForObserve = tree.UnresolvedReferences(objects...)
	for _, o := range t.PoolLevelObjects {
		r.missingForObserve = append(r.missingForObserve, t.NotInInput(allInNamespace(EventKind, o.Object))...)
	}
	return lists.Map(objects, func(o *tree.Object) *model.Object { return o.Object })
}

// MissingForObserve lists the objects that Observe would have read, but are not in the input.
func MissingForObserve(r *Report) []model.Reference { return lists.Distinct(r.missingForObserve) }

// ObserveOthers lists all that is abnormal in objects that belong to no pool, such as a spare host.
func ObserveOthers(s *model.Snapshot, objects []*model.Object) []Observation {
	var relations Relations
	var all []chain.Evidence
	for _, o := range objects {
		all = append(all, chain.EvidenceOf(tree.ReadStandalone(s, &relations, o))...)
	}
	return rankObservations(all)
}

// fullTree links all objects of the pool, including those that Assess skips.
func (r *Report) fullTree() *tree.Tree {
	in := r.forTree(nil)
	in.IncludeAll = true
	return tree.Build(in)
}

// rankObservations sorts evidence, and merges the objects of a kind that report the same.
func rankObservations(all []chain.Evidence) []Observation {
	slices.SortStableFunc(all, chain.CompareEvidence)

	var out []Observation
	for _, group := range lists.GroupBy(all, func(e chain.Evidence) string { return e.Object.Kind + " " + e.Text() }) {
		objects := lists.Distinct(lists.Map(group, func(e chain.Evidence) *model.Object { return e.Object }))

		link := newLink(group[0].Link)
		link.Alike = len(objects) - 1
		out = append(out, Observation{Link: link, At: group[0].Time()})
	}
	return out
}
