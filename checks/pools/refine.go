package pools

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/workloadcluster"
)

// Refine updates the cause, the advice and the next steps of an explained pool from its workload cluster. It
// returns what could not be read there, or nil.
func (p *Pool) Refine(cluster *health.WorkloadCluster, find health.EvidenceFinder) *workloadcluster.UnavailableError {
	unavailable := health.Refine(p.health, cluster, find)
	p.Next = p.nextSteps()
	return unavailable
}
