package predict

import "github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"

// clusterPauseEffects returns the effect of ending a HostedCluster's pause. During the pause the
// operator still reconciles the NodePools, but their Cluster API Cluster is paused, so their machines
// wait.
func (p *pool) clusterPauseEffects() []effect {
	if !p.clusterResumes() {
		return nil
	}

	edits := editAt(p.cluster.object, p.cluster.object.Get("spec", "pausedUntil"))
	ends := clusterPauseEnds.With(p.cluster.object.Name)
	if p.existing == nil || p.old.Rendered() {
		return []effect{{rolls: nodepool.Unknown, edits: edits, reason: changeMayBePending.With(ends)}}
	}

	for _, name := range []string{nodepool.UpdatingVersion, nodepool.UpdatingConfig, nodepool.UpdatingTemplate} {
		if c, _ := p.existing.Conditions.Get(name); c.True() {
			return []effect{{rolls: nodepool.Unknown, edits: edits, reason: conditionShowsPending.With(ends, name)}}
		}
	}
	return []effect{noRollout(ends.String() + ", and no change is pending")}
}

func (p *pool) clusterResumes() bool {
	if p.cluster.old == nil || p.cluster.object == nil {
		return false
	}
	// The field means the same in both kinds.
	was := &nodepool.Pool{Object: p.cluster.old, Params: p.parameters}
	return pauseEndsSooner(was, &nodepool.Pool{Object: p.cluster.object, Params: p.parameters})
}
