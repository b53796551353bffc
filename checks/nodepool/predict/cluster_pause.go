package predict

import "github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"

// clusterPauseEffects returns the effect of ending a HostedCluster's pause. During the pause the
// operator still reconciles the NodePools, but their Cluster API Cluster is paused, so their machines
// wait.
func (p *pool) clusterPauseEffects() []effect {
	if !p.clusterResumes() {
		return nil
	}

	edits := editAt(p.cluster.after, p.cluster.after.Get("spec", "pausedUntil"))
	ends := clusterPauseEnds.With(p.cluster.after.Name)
	if p.basePool == nil || p.before.Rendered() {
		return []effect{{rolls: nodepool.Unknown, edits: edits, reason: changeMayBePending.With(ends)}}
	}

	for _, name := range []string{nodepool.UpdatingVersion, nodepool.UpdatingConfig, nodepool.UpdatingTemplate} {
		if c, _ := p.basePool.Conditions.Get(name); c.True() {
			return []effect{{rolls: nodepool.Unknown, edits: edits, reason: conditionShowsPending.With(ends, name)}}
		}
	}
	if refusal := p.refusalUntilClusterUpgrades(); !refusal.IsZero() { // The operator stops before it sets those conditions.
		return []effect{{rolls: nodepool.Unknown, edits: edits, reason: refusalEnds.With(refusal)}}
	}
	return []effect{noRollout(ends.String() + ", and no change is pending")}
}

func (p *pool) clusterResumes() bool {
	if p.cluster.before == nil || p.cluster.after == nil {
		return false
	}
	// The field means the same in both kinds.
	was := &nodepool.Pool{Object: p.cluster.before, Params: p.parameters}
	return pauseEndsSooner(was, &nodepool.Pool{Object: p.cluster.after, Params: p.parameters})
}
