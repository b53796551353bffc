package explainrun

import (
	"context"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/clock"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// evaluation is what a watch keeps from explaining some clusters.
type evaluation struct {
	pools []trackedPool
	// totalPools also counts the pools that the query does not select.
	totalPools int
	// globalFindings are about no single pool, such as an unused suppression.
	globalFindings []model.Finding
}

// evaluate explains the selected pools among the listed objects, as one run of explain would. That reads
// related objects, such as the infrastructure machine of a Machine that does not start.
//
// Time limits count from an object's last progress, which may show only as a difference from its version
// in an earlier evaluation. So progressTracker must see each object before the health is final.
func (t *tracker) evaluate(ctx context.Context, listed *model.Snapshot) (evaluation, error) {
	t.progressTracker.observe(listed.All(), t.req.Now)
	t.req.Parameters.Clock.Advanced = t.progressTracker.progressAt // The health rules read the times here.

	readsBegan := time.Now()
	reader := newWatchDetailReader(t.req, t.cluster, t.skipMachineObjectsOfSettledPools)
	explained, err := explainWithDetails(ctx, t.req, selectPools(t.req, t.query, listed), reader)
	if err != nil {
		return evaluation{}, err
	}

	related := t.keepRelatedObjects(listed, explained.scope.snapshot)
	if progressed := t.progressTracker.observe(related, t.req.Now); progressed {
		// The health was judged without this progress. Repeating ends, because the watch's cache returns
		// the same versions next time.
		return t.evaluate(ctx, listed)
	}

	// Once the bootstrap and infrastructure objects were too many to read, smaller evaluations skip them too.
	t.skipMachineObjectsOfSettledPools = len(explained.unread.machineObjects) > 0

	// The lease keeps everything watched that was read above, for as long as the results are in use.
	return t.summarize(explained, reader.causes, t.watch.Lease(readsBegan))
}

// summarize reduces an explanation to the status and findings of each pool, so that the rest can be freed.
func (t *tracker) summarize(explained explanation, causes *causeReader, lease *source.Lease) (evaluation, error) {
	result := evaluation{totalPools: explained.scope.totalPools}
	records := explained.records()
	if t.withFindings {
		// This also marks the suppressed findings of each pool, to which the records point.
		reported, err := finalReport(t.req, explained)
		if err != nil {
			return evaluation{}, err
		}
		result.globalFindings = reported.doc.Result.Findings
	}

	redact := newRedactor(t.req, explained.scope.snapshot)
	for _, r := range records {
		p := t.track(r, redact, lease)
		p.requested = causes.neededByPool[r.Object.Reference()]
		if causes.shouldRetryFor(r.Object.Reference()) {
			// A failed read starts no watch, so no event would cause another evaluation.
			p.Due = earliest(p.Due, t.req.Now.Add(clock.Refresh))
		}
		result.pools = append(result.pools, p)
	}
	return result, nil
}

// keepRelatedObjects stores and returns the objects that an evaluation read in addition to the lists.
func (t *tracker) keepRelatedObjects(listed, read *model.Snapshot) []*model.Object {
	if read == listed {
		return nil
	}
	added := lists.Filter(read.All(), func(o *model.Object) bool {
		_, known := listed.Get(o.GroupKind(), o.Namespace, o.Name)
		return !known
	})
	for _, o := range added {
		t.relatedObjects[o.Reference()] = o
	}
	return added
}

func (t *tracker) track(r poolRecord, redact func(string) string, lease *source.Lease) trackedPool {
	return trackedPool{
		Observed: Observed{Status: r.Redacted(redact), Object: r.Object},
		findings: findingMetrics(r.result.Findings),
		shown:    t.req.Filter.shows(r) && (!t.req.Filter.Issues || r.hasIssues()),
		lease:    lease,
	}
}
