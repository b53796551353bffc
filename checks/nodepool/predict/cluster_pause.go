package predict

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
)

// clusterPauseEffects returns the effect of ending a HostedCluster's pause. During the pause the
// operator still reconciles the NodePools, but their Cluster API Cluster is paused, so their machines
// wait.
func (p *pool) clusterPauseEffects() []effect {
	if !p.clusterResumes() {
		return nil
	}

	edits := editAt(p.cluster.object, p.cluster.object.Get("spec", "pausedUntil"))
	ends := clusterPauseEnds.With(p.cluster.object.Name)
	if p.oldWithChildren == nil || p.old.Rendered() {
		return []effect{{rolls: nodepool.Unknown, edits: edits, reason: changeMayBePending.With(ends)}}
	}

	for _, name := range []string{nodepool.UpdatingVersion, nodepool.UpdatingConfig, nodepool.UpdatingTemplate} {
		if c, _ := p.oldWithChildren.Conditions.Get(name); c.True() {
			return []effect{{rolls: nodepool.Unknown, edits: edits, reason: conditionShowsPending.With(ends, name)}}
		}
	}
	return []effect{{rolls: nodepool.No, reason: wording.Unstored(ends.String() + ", and no change is pending")}}
}

func (p *pool) clusterResumes() bool {
	if p.cluster.old == nil || p.cluster.object == nil {
		return false
	}
	// The field means the same in both kinds.
	was := &nodepool.Pool{Object: p.cluster.old, Params: p.parameters}
	return pauseEndsSooner(was, &nodepool.Pool{Object: p.cluster.object, Params: p.parameters})
}

// pauseEndsSooner reports whether a change ends a pause, or gives it an earlier end than it had.
func pauseEndsSooner(was, is *nodepool.Pool) bool {
	switch {
	case !was.Paused():
		return false
	case !is.Paused():
		return true
	case is.Resumes().IsZero():
		return false
	}
	return was.Resumes().IsZero() || is.Resumes().Before(was.Resumes())
}
