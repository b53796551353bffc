package explainrun

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/hazards"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/parallel"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/explain"
)

// needsOnlyRows reports whether the output is a plain table of several pools, and no later stage needs
// their full explanations.
func needsOnlyRows(req *Request, selected selection) bool {
	if req.Detail == FullPages || selected.count() < 2 {
		return false
	}

	readsMore := req.readsCluster() || len(req.Workload) > 0
	addsToPools := len(selected.scope.machinesAndSecrets.found) > 0 || len(req.Upgrades) > 0
	filters := req.Filter.restrictsPools() || req.Filter.Issues
	compares := len(req.Since) > 0 || req.History
	isMergedLater := req.Shard != nil || selected.scope.query.isCandidate != nil
	return !readsMore && !addsToPools && !filters && !compares && !isMergedLater
}

// explainAsRows explains the pools but keeps only their table rows, to save memory in a large fleet.
// completeHealth is called for each pool before its row is made.
func explainAsRows(detail Detail, selected selection, completeHealth func(*health.Report)) explain.Rows {
	tuner := newGCTuner(selected.count())
	rows := explain.RowMaker{
		Rows:    make(explain.Rows, selected.count()),
		Reasons: detail == RowsWithReasons,
	}

	parallel.Each(parallel.Processors, selected.nodePools, func(i int, o *model.Object) {
		p := selected.fleet.Pool(o)
		p.Brief = true
		hazards.Explain(p)
		completeHealth(p.Health())
		rows.NodePool(i, p)
		tuner.rowAdded()
	})
	parallel.Each(parallel.Processors, selected.clusterAPIPools, func(i int, p *pools.Pool) {
		p.Explain()
		completeHealth(p.Health())
		rows.ClusterPool(len(selected.nodePools)+i, p)
		selected.clusterAPIPools[i] = nil // This frees the explanation.
		tuner.rowAdded()
	})
	return rows.Rows
}
