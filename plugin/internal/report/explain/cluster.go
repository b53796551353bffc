package explain

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/pool"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
)

// clusterLine returns the table row for a cluster that has no pools.
func clusterLine(r *health.Report) *Line {
	return &Line{
		Status: clusterStatus(r), now: r.Now, object: r.Pool, cluster: r, resourceName: document.ObjectName(r.Pool.Ref()),
		Payload: "-", Rollout: "-", Release: "-", operatorGeneration: "-", platform: "-", upgradeType: "-", candidates: []nodepool.State{},
	}
}

func clusterStatus(r *health.Report) pool.Status {
	return pool.New(r.Pool, r.Pool.Name, string(pools.Undetermined), r.Assessment)
}

func clusterPage(r *health.Report) poolPage {
	return poolPage{Status: clusterStatus(r), report: r, now: r.Now, wait: r.Assessment.Wait}
}
