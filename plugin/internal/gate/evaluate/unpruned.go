package evaluate

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// reportUnprunedAsPossible makes the deletion of each pool that Argo CD is expected to leave running unknown.
//
// It must run after the gate. The user means to delete such a pool, and will do so by hand, which no gate
// sees. So this change is where approvals, baselines, --max-machines and the drain rules apply in full.
func (v *Verdicts) reportUnprunedAsPossible() {
	for i := range v.Rollouts {
		if v.Rollouts[i].Unpruned {
			v.Rollouts[i].Rolls = rollout.Unknown
		}
	}
	for i := range v.NodePools {
		if v.NodePools[i].Unpruned {
			v.NodePools[i].Rolls = nodepool.Unknown
		}
	}
}

// markLeftRunning marks the pools whose deletion is only possible anyway, as under a manual sync, so that the
// report words them like the others. It too must run after the gate, whose findings take a marked pool for deleted.
func (v *Verdicts) markLeftRunning(leftRunning map[verdict.Key]bool) {
	if len(leftRunning) == 0 {
		return
	}
	pools := v.Pools()
	for _, p := range pools {
		if leftRunning[verdict.KeyOf(p.Rollout)] && p.Rolls == rollout.Unknown && p.How == rollout.Deleted {
			p.Unpruned = true
		}
	}
	v.setPools(pools)
}
