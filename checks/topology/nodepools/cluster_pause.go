package nodepools

import "github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"

// clusterPauseEffects are those of the end of a HostedCluster's pause. The operator keeps
// reconciling its NodePools, but pauses their Cluster API Cluster, so their machines wait.
func (p *pool) clusterPauseEffects() []effect {
	if !p.clusterResumes() {
		return nil
	}
	ends := "the pause of HostedCluster " + p.cluster.object.Name + " ends"
	if p.observed == nil || p.old.Rendered() {
		return []effect{{rolls: nodepool.Unknown, reason: ends + ", and whether a change is pending is not known: the base has no status"}}
	}
	for _, name := range []string{nodepool.UpdatingVersion, nodepool.UpdatingConfig, nodepool.UpdatingTemplate} {
		if c, _ := p.observed.Conditions.Get(name); c.True() {
			return []effect{{rolls: nodepool.Unknown, reason: ends + ", and condition " + name + " says that a change is pending"}}
		}
	}
	return []effect{{rolls: nodepool.No, reason: ends + ", and no change is pending"}}
}

// clusterResumes reports whether the change ends the pause of the HostedCluster, or gives it a new end.
func (p *pool) clusterResumes() bool {
	before, now := p.cluster.sides()
	if same(before.Find("spec", "pausedUntil"), now.Find("spec", "pausedUntil")) {
		return false
	}
	// The field means the same in both kinds.
	was := nodepool.Pool{Object: p.cluster.old, Params: p.parameters}
	is := nodepool.Pool{Object: p.cluster.object, Params: p.parameters}
	if !was.Paused() {
		return false
	}
	return !is.Paused() || !is.Resumes().IsZero()
}
