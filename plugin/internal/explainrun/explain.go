package explainrun

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/hazards"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/since"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/parallel"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/explain"
)

// explanation is the result of the explaining stage: the selected pools with their state, health and findings.
type explanation struct {
	scope scope
	// inputFlags make a suggested command read the same files or context.
	inputFlags string

	nodePools       []*nodepool.Pool
	clusterAPIPools []*pools.Pool
	// rows replace both lists of pools if only a table is printed.
	rows explain.Rows
	// emptyClusters has the health of the named clusters that have no pool.
	emptyClusters []*health.Report
	// stuckClusters has the health of the other clusters without a pool, if they are Stuck in deletion.
	stuckClusters []*health.Report
	// observationsOutsidePools is what is abnormal in objects that belong to no pool, for the wide output.
	observationsOutsidePools []health.Observation

	// unread is what could not be read. The stages that read fill it in.
	unread unread
	// comparison has the differences from an earlier input. It is nil without --since.
	comparison *since.Comparison
}

// healthReports returns the health of all pools, and of the clusters without a pool.
func (e explanation) healthReports() []*health.Report {
	return slices.Concat(
		lists.Map(e.nodePools, (*nodepool.Pool).Health),
		lists.Map(e.clusterAPIPools, (*pools.Pool).Health),
		e.emptyClusters,
		e.stuckClusters,
	)
}

// explainPools explains the selected pools. It does no I/O. A selection can be explained only once,
// because its Cluster API pools are filled in.
func explainPools(req *Request, selected selection) explanation {
	explained := explanation{scope: selected.scope, inputFlags: req.Parameters.InputFlags}
	observations := newObservationCollector(req, selected)
	noteDumpAge := dumpAgeNoter(req, selected.scope.snapshot)
	completeHealth := func(r *health.Report) {
		noteDumpAge(r)
		observations.addTo(r)
	}

	if needsOnlyRows(req, selected) {
		explained.rows = explainAsRows(req.Detail, selected, completeHealth)
	} else {
		explained.nodePools = make([]*nodepool.Pool, len(selected.nodePools))
		parallel.Each(parallel.Processors, selected.nodePools, func(i int, o *model.Object) {
			p := selected.fleet.Pool(o)
			hazards.Explain(p)
			completeHealth(p.Health())
			explained.nodePools[i] = p
		})

		explained.clusterAPIPools = selected.clusterAPIPools
		parallel.Each(parallel.Processors, explained.clusterAPIPools, func(_ int, p *pools.Pool) {
			p.Explain()
			completeHealth(p.Health())
		})
	}

	for _, cluster := range selected.emptyClusters {
		r := health.AssessCluster(selected.scope.snapshot, cluster, req.Parameters.Now, req.Parameters.Clock)
		observations.addTo(r)
		explained.emptyClusters = append(explained.emptyClusters, r)
	}
	for _, cluster := range selected.deletedClusters {
		r := health.AssessCluster(selected.scope.snapshot, cluster, req.Parameters.Now, req.Parameters.Clock)
		if r.Assessment.Health == health.Stuck {
			explained.stuckClusters = append(explained.stuckClusters, r)
		}
	}

	explained.observationsOutsidePools = observations.outsidePools(selected.scope)
	return explained
}
