package arrival

import (
	"cmp"
	"context"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/crd"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/waitrun/propagation"
)

// Follower tracks over successive polls whether a commit has reached the cluster. Right after a push, Flux
// or Argo CD has not synced yet, and every pool still looks healthy. So the wait command trusts a pool's
// health only once the Follower reports no Delay for it.
type Follower struct {
	// plan has the pools that the commit concerns, each with the edited fields of its objects.
	plan    *Plan
	history History
	schemas *crd.Catalog
	// started is the time of the first poll, and zero during it.
	started time.Time
	// manifestsByCommit caches other commits, which are rendered to explain unexpected live values.
	manifestsByCommit map[string]commitObjects

	// edits and livePools have what earlier polls showed.
	edits     map[*edit]*editProgress
	livePools map[model.Reference]*poolProgress
	// everSeen has the planned pools that existed in any poll.
	everSeen map[*Pool]bool
	// notAwaited has those that were absent in the first poll, and are not expected to appear.
	notAwaited map[*Pool]bool
}

// NewFollower starts to follow a plan.
func NewFollower(plan *Plan, history History) *Follower {
	return &Follower{
		plan:              plan,
		history:           history,
		schemas:           crd.NewCatalog(nil),
		manifestsByCommit: map[string]commitObjects{},
		edits:             map[*edit]*editProgress{},
		everSeen:          map[*Pool]bool{},
		notAwaited:        map[*Pool]bool{},
		livePools:         map[model.Reference]*poolProgress{},
	}
}

// Follow compares one poll of the cluster with the plan. The first poll also checks that this is the
// right cluster, and whether the edits that `check` expected to be refused were refused.
func (f *Follower) Follow(ctx context.Context, in Input) (Result, error) {
	p := &poll{follower: f, input: in, delays: map[*edit]propagation.Delay{}}
	p.result = Result{Pools: map[model.Reference]PoolArrival{}, Absent: map[model.Reference]propagation.Delay{}}

	if err := p.compareEdits(ctx); err != nil {
		return Result{}, err
	}

	live := p.matchLivePools()
	pausedByDesign := p.pausedByDesign(ctx, live)
	if p.isFirst() {
		if err := p.verifyCluster(ctx, live); err != nil {
			return Result{}, err
		}
		p.confirmRefusals()
		f.started = in.Now
	}

	if err := p.fetchInstanceGroups(ctx, live); err != nil {
		return Result{}, err
	}

	p.result.Edited = map[model.Reference]bool{}
	for _, pool := range f.plan.Pools {
		for _, e := range pool.edits {
			p.result.Edited[e.ref] = true
		}
		for _, livePool := range live[pool] {
			f.everSeen[pool] = true
			ref := livePool.Reference()
			instancesDelay, followsInstances := p.awaitInstances(ctx, pool, livePool)
			p.result.Pools[ref] = p.result.Pools[ref].combinedWith(PoolArrival{
				Delay:             p.delayOfLivePool(pool, livePool),
				RolloutDelay:      cmp.Or(p.awaitRollout(pool, livePool), instancesDelay),
				RolloutIsFollowed: followsInstances,
				KeepsMachines:     pool.keepsMachines(),
				OnlyUnblocked:     pool.isOnlyUnblocked(),
				ExistsOnBothSides: pool.Effect == Changed || pool.Effect == Unblocked,
				PausedByDesign:    pausedByDesign[ref],
			})
		}
		if len(live[pool]) == 0 && !f.notAwaited[pool] {
			p.reportAbsentPool(pool)
		}
	}
	p.result.ClustersLackingPools = lists.Distinct(p.result.ClustersLackingPools)
	return p.result, nil
}

// Input is one poll of a management cluster.
type Input struct {
	// Snapshot has the Clusters, HostedClusters and pools of Plan.Clusters.
	Snapshot *model.Snapshot
	Now      time.Time
	Pools    []propagation.Pool
	// Rolling are the pools that have outdated machines.
	Rolling map[model.Reference]bool
	Fetch   propagation.Fetch
	// Units lists the objects of Flux, at least in some namespaces.
	Units func(ctx context.Context, namespaces []string) (*model.Snapshot, error)
}

// Result says how far the change has reached the cluster.
type Result struct {
	// Pools has the existing pools that the change concerns.
	Pools map[model.Reference]PoolArrival
	// Absent has the delays of pools that do not exist, by the object that defines them.
	Absent map[model.Reference]propagation.Delay
	// ClustersLackingPools have received the change, but have not yet created one of its pools.
	ClustersLackingPools []*model.Object
	// Edited are the objects whose edits concern the pools.
	Edited map[model.Reference]bool
	// AlreadyDeleted are the pools that the change deletes, and that no poll has seen.
	AlreadyDeleted []*Pool
	// RolledBack has a line for each object that had the change, and was given earlier values again.
	RolledBack []string
	// Notes say where the arrival is assumed instead of observed.
	Notes []string
}

// PoolArrival says how far the change has reached one existing pool.
type PoolArrival struct {
	// Delay is zero once the change has arrived.
	Delay propagation.Delay
	// RolloutDelay is set if the change has arrived, but the rollout that it must cause has not shown itself.
	RolloutDelay propagation.Delay
	// RolloutIsFollowed is true if RolloutDelay says when a MachinePool's rollout has reached its instances.
	RolloutIsFollowed bool
	// KeepsMachines is true if the change is known neither to roll the pool nor to edit its Kubernetes version.
	KeepsMachines bool
	// OnlyUnblocked is true if the change does not roll the pool, but may unblock an earlier rollout.
	OnlyUnblocked bool
	// ExistsOnBothSides is true if the change neither creates nor deletes the pool.
	ExistsOnBothSides bool
	// PausedByDesign is true if the pool's pause is declared in git, or is older than the first poll.
	PausedByDesign bool
}

// combinedWith joins the results for a NodePool that is in the plan for itself and for its ConfigMaps.
// It keeps the first delay.
func (a PoolArrival) combinedWith(b PoolArrival) PoolArrival {
	return PoolArrival{
		Delay:             cmp.Or(a.Delay, b.Delay),
		RolloutDelay:      cmp.Or(a.RolloutDelay, b.RolloutDelay),
		RolloutIsFollowed: a.RolloutIsFollowed || b.RolloutIsFollowed,
		KeepsMachines:     a.KeepsMachines || b.KeepsMachines,
		OnlyUnblocked:     a.OnlyUnblocked || b.OnlyUnblocked,
		ExistsOnBothSides: a.ExistsOnBothSides || b.ExistsOnBothSides,
		PausedByDesign:    a.PausedByDesign || b.PausedByDesign,
	}
}

// MismatchError says that the change cannot be followed in this cluster, however long one waits.
type MismatchError struct{ message string }

func (e MismatchError) Error() string { return e.message }

// poolProgress is what earlier polls showed of a live pool.
type poolProgress struct {
	pausedInEveryPoll bool
	// reaction is used if the edit itself cannot be seen, as for a Secret.
	reaction reaction
	// rollout is used for a NodePool that must roll although its own spec does not change.
	rollout rolloutStart
	// instances is used for a MachinePool that must roll.
	instances instanceRollout
}

func (f *Follower) progressOf(e *edit) *editProgress {
	if f.edits[e] == nil {
		f.edits[e] = &editProgress{}
	}
	return f.edits[e]
}

func (f *Follower) progressOfPool(live propagation.Pool) *poolProgress {
	ref := live.Reference()
	if f.livePools[ref] == nil {
		f.livePools[ref] = &poolProgress{}
	}
	return f.livePools[ref]
}

// poll is the state of one call of Follow.
type poll struct {
	follower *Follower
	input    Input
	result   Result
	// fetched has the edited objects that the input's snapshot does not list.
	fetched *model.Snapshot
	// delays say why each edit that has not arrived is still waited for.
	delays map[*edit]propagation.Delay
}

// isListedInSnapshot reports whether each poll lists the objects of a kind. RBAC allows no get on those.
func isListedInSnapshot(kind model.GroupKind) bool {
	return kinds.RoleOf(kind) == kinds.Cluster || kinds.RoleOf(kind) == kinds.Pool
}

func (p *poll) find(ref model.Reference) *model.Object {
	return model.FindIn(ref, p.fetched, p.input.Snapshot)
}

// matchLivePools finds the live pools of each planned pool. The plan may name a pool by its own object,
// by its Cluster, or by a ConfigMap that configures its nodes.
func (p *poll) matchLivePools() map[*Pool][]propagation.Pool {
	candidates := map[model.Reference][]propagation.Pool{}
	for _, live := range p.input.Pools {
		refs := append(configsOf(live), live.Reference(), clusterOf(live.Kind, live.Namespace, live.Cluster))
		for _, ref := range refs {
			candidates[ref] = append(candidates[ref], live)
		}
	}
	out := map[*Pool][]propagation.Pool{}
	for _, pool := range p.follower.plan.Pools {
		out[pool] = lists.Filter(candidates[pool.Definition], pool.matches)
	}
	return out
}

func (p *poll) isFirst() bool { return p.follower.started.IsZero() }

// commitTime returns the date of the awaited commit, or zero if there is none.
func (p *poll) commitTime() time.Time { return p.follower.history.Head.Time }
