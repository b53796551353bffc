package explainrun

import (
	"cmp"
	"context"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

const (
	// maxCauseRounds is the length of the longest chain of references, from a Machine to an IP claim.
	maxCauseRounds = 5
	// maxCauseReads bounds the requests that the causes of a whole fleet may cost.
	maxCauseReads = 1000
)

// readCauseObjects reads the objects that could explain why pools are unhealthy, and explains the pools
// again, until nothing is missing. A read that fails becomes a note on the pools that need it.
func (v *view) readCauseObjects(ctx context.Context, c *source.Cluster) error {
	// readErrors has every reference that was tried, with a note if the read failed.
	readErrors := map[model.Reference]string{}
	v.requestedByPool = map[model.Reference][]model.Reference{}
	v.failedReads = map[model.Reference]bool{}

	for range maxCauseRounds {
		wanted := lists.Filter(v.missingCauseObjects(), func(ref model.Reference) bool {
			_, tried := readErrors[ref]
			return !tried
		})
		wanted = wanted[:min(len(wanted), maxCauseReads-len(readErrors))]
		results := live.Causes(ctx, c, wanted)
		if err := ctx.Err(); err != nil {
			return err
		}

		var objects []*model.Object
		for i, ref := range wanted {
			objects = append(objects, results[i].Objects...)
			readErrors[ref] = results[i].Refusal
			if results[i].Err != nil {
				readErrors[ref] = mask.Message(results[i].Err.Error())
				v.failedReads[ref] = true
			}
		}
		if len(objects) == 0 {
			break
		}
		v.explainSnapshot(v.snapshot.With(objects...))
	}

	for _, r := range v.unhealthyReports() {
		noteFailures(r, readErrors)
	}
	return nil
}

// missingCauseObjects returns the distinct objects that the pools need, and records them in
// v.requestedByPool.
func (v *view) missingCauseObjects() []model.Reference {
	var all []model.Reference
	for _, r := range v.unhealthyReports() {
		pool := r.Pool.Reference()
		wanted := r.Wanted()
		if v.listsAllAbnormalObjects() {
			wanted = append(wanted, health.MissingForObserve(r)...)
		}
		v.requestedByPool[pool] = lists.Distinct(append(v.requestedByPool[pool], wanted...))
		all = append(all, wanted...)
	}
	return lists.Distinct(all)
}

// unhealthyReports returns the reports of the pools that are not Healthy, the worst first. If the
// output lists all that is abnormal, it returns those of all pools.
func (v *view) unhealthyReports() []*health.Report {
	all := slices.Concat(lists.Map(v.nodePools, (*nodepool.Pool).Health), lists.Map(v.clusterAPIPools, (*pools.Pool).Health), v.emptyClusters)
	if v.listsAllAbnormalObjects() {
		return all
	}

	all = slices.DeleteFunc(all, func(r *health.Report) bool {
		// Underway is set if a Healthy NodePool's operator has stopped. Only Events show since when.
		return r.Assessment.Health == health.Healthy && r.Assessment.Underway == nil
	})
	slices.SortStableFunc(all, func(a, b *health.Report) int {
		return cmp.Compare(a.Assessment.Health.Rank(), b.Assessment.Health.Rank())
	})
	return all
}

// noteFailures adds a note to a Stuck or Degraded pool for each object that could not be read.
func noteFailures(r *health.Report, failures map[model.Reference]string) {
	if h := r.Assessment.Health; h != health.Stuck && h != health.Degraded {
		return
	}
	var notes []string
	for _, ref := range r.Wanted() {
		note, tried := failures[ref]
		switch {
		case !tried && len(failures) == maxCauseReads:
			notes = append(notes, "some objects were skipped to limit the load on the API server; name the pool to read them")
		case note != "":
			notes = append(notes, "the cause may lie deeper: "+note)
		}
	}
	r.Assessment.Notes = append(r.Assessment.Notes, lists.Distinct(notes)...)
}
