package arrival

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/waitrun/propagation"
)

// pausedByDesign finds the pools whose pause is intended, while the wait command polls the cluster for a commit's
// rollouts. A pause is intended if it is older than the first poll, or if git declares it. Otherwise somebody has
// paused the pool during the wait, perhaps to stop a bad rollout.
//
// live has the objects in the cluster for each awaited pool.
func (p *poll) pausedByDesign(ctx context.Context, live map[*Pool][]propagation.Pool) map[model.Reference]bool {
	renderLatestCommit := sync.OnceValue(func() commitObjects { return p.follower.latestManifests(ctx) })
	byDesign := map[model.Reference]bool{}
	for _, awaited := range p.follower.plan.Pools {
		for _, livePool := range live[awaited] {
			liveCluster := p.find(clusterOf(livePool.Kind, livePool.Namespace, livePool.Cluster))
			paused := awaited.isPausedBy(p.input.Now, livePool.Object, liveCluster)
			progress := p.follower.progressOfPool(livePool) // This is kept from poll to poll.
			progress.pausedInEveryPoll = paused && (p.isFirst() || progress.pausedInEveryPoll)

			if ref := livePool.Reference(); paused && !byDesign[ref] {
				byDesign[ref] = progress.pausedInEveryPoll || awaited.isPausedInGit(p.input.Now, renderLatestCommit)
			}
		}
	}
	return byDesign
}

// isPausedInGit reports whether the awaited commit pauses the pool, or the latest one does.
func (p *Pool) isPausedInGit(now time.Time, renderLatestCommit func() commitObjects) bool {
	if inAwaitedCommit := p.manifests; p.isPausedBy(now, inAwaitedCommit...) {
		return true
	}
	latest := renderLatestCommit()
	poolManifests, clusterManifests := latest[p.Definition].objects, latest[p.Cluster].objects
	return p.isPausedBy(now, slices.Concat(poolManifests, clusterManifests)...)
}

// latestManifests returns the objects of the last commit after the change, if the clone has one.
func (f *Follower) latestManifests(ctx context.Context) commitObjects {
	if f.history.FindLater == nil {
		return nil
	}
	later := f.history.FindLater(ctx)
	if len(later) == 0 {
		return nil
	}

	objects, _ := f.manifestsAt(ctx, later[len(later)-1]) // after a timeout or a signal, no pause counts as declared
	return objects
}

// isPausedBy reports whether any of the objects pauses the pool. They are the pool and its Cluster or
// HostedCluster, live or as manifests, and may be nil.
func (p *Pool) isPausedBy(now time.Time, objects ...*model.Object) bool {
	return slices.ContainsFunc(objects, func(o *model.Object) bool { return o != nil && p.hasPauseIn(o, now) })
}

func (p *Pool) hasPauseIn(o *model.Object, now time.Time) bool {
	switch o.GroupKind() {
	case manifest.HostedCluster:
		return poolspec.PausedUntil(o, now).Active()
	case model.ClusterKind:
		return poolspec.ClusterPause(o).Active() || p.hasPauseInTopology(o)
	}
	return poolspec.PauseOf(o, nil, now).Active()
}

func (p *Pool) hasPauseInTopology(cluster *model.Object) bool {
	if !p.inTopology() {
		return false
	}

	entry := rollout.Rollout{Kind: p.Kind, Pool: p.Entry}.TopologyEntry(cluster)
	return poolspec.TopologyPause(cluster).Active() || poolspec.PauseAnnotation(entry).Present()
}
