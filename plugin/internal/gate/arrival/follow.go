package arrival

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/crd"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/propagation"
)

// reactionTime is how long a pool gets to react to a change that cannot be compared. It has to
// cover the sync: Argo CD looks for commits every three minutes by default.
const reactionTime = 5 * time.Minute

// Input is one reading of a management cluster.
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

// Result says where the change is.
type Result struct {
	// Pools has the existing pools that the change concerns, with no delay once it has arrived.
	Pools map[model.Reference]propagation.Delay
	// Absent has the delays of pools that do not exist, by their definition.
	Absent map[model.Reference]propagation.Delay
	// Growing are the Clusters that have the change, and lack one of its pools.
	Growing []*model.Object
	// Gone are the deleted pools that no reading had.
	Gone []*Pool
	// Freed are those of Pools for which the change starts no rollout of its own.
	Freed map[model.Reference]bool
	// Kept are those of Pools that the change neither creates nor deletes.
	Kept map[model.Reference]bool
	// PausedByDesign are those of Pools with a pause that git declares, or that is older than the first reading.
	PausedByDesign map[model.Reference]bool
	// Differences has a line for each object that is not as the files have it, if there is no base.
	Differences []string
	// RolledBack has a line for each object that had the change, and was given earlier values again.
	RolledBack []string
	// Notes say where the arrival is assumed, not seen.
	Notes []string
}

// MismatchError says that the change cannot be followed in this cluster, however long one waits.
type MismatchError struct{ message string }

func (e MismatchError) Error() string { return e.message }

// Follower follows a plan over successive readings.
type Follower struct {
	plan    *Plan
	history History
	schemas *crd.Catalog
	// started is the time of the first reading.
	started  time.Time
	outcomes map[*edit]outcome
	// first has the first sighting of each edited object, and last the latest since its arrival.
	first, last map[*edit]sighting
	// rollbacks say why an edit counts as rolled back.
	rollbacks map[*edit]string
	// lostAt says since when an edit has lacked its values, while the delivery tool shows no reason.
	lostAt map[*edit]time.Time
	// pausedAllAlong are the pools that every reading showed paused.
	pausedAllAlong map[model.Reference]bool
	// rendered has the commits of the history that were needed, by their ids.
	rendered map[string]manifests
	// seen are the pools that some reading had.
	seen map[*Pool]bool
	// dropped are the absent pools that are not waited for.
	dropped map[*Pool]bool
	// baselines are the first sights of pools with hidden changes, nil once they have reacted.
	baselines map[model.Reference]*baseline
}

type baseline struct {
	spec    string
	rolling bool
}

// NewFollower starts to follow a plan.
func NewFollower(plan *Plan, history History) *Follower {
	return &Follower{
		plan:      plan,
		history:   history,
		schemas:   crd.NewCatalog(nil),
		outcomes:  map[*edit]outcome{},
		first:     map[*edit]sighting{},
		last:      map[*edit]sighting{},
		rollbacks: map[*edit]string{},
		dropped:   map[*Pool]bool{},
		rendered:  map[string]manifests{},
		seen:      map[*Pool]bool{},
		baselines: map[model.Reference]*baseline{},
		lostAt:    map[*edit]time.Time{},

		pausedAllAlong: map[model.Reference]bool{},
	}
}

// pass is the work on one reading.
type pass struct {
	*Follower
	Input
	Result
	fetched *model.Snapshot
	// delays are those of the edits that are not settled.
	delays map[*edit]propagation.Delay
}

// Follow compares one reading with the plan.
func (f *Follower) Follow(ctx context.Context, in Input) (Result, error) {
	p := &pass{Follower: f, Input: in, delays: map[*edit]propagation.Delay{}}
	p.Result = Result{Pools: map[model.Reference]propagation.Delay{}, Absent: map[model.Reference]propagation.Delay{}}
	p.Freed = map[model.Reference]bool{}
	p.Kept = map[model.Reference]bool{}
	if err := p.compareEdits(ctx); err != nil {
		return Result{}, err
	}
	live := p.match()
	p.PausedByDesign = p.pausedByDesign(ctx, live)
	if f.started.IsZero() {
		if err := p.verifyCluster(ctx, live); err != nil {
			return Result{}, err
		}
		p.confirmRefusals()
		f.started = in.Now
	}
	for _, pool := range f.plan.Pools {
		for _, one := range live[pool] {
			f.seen[pool] = true
			if pool.Fate == Changed || pool.Fate == Freed {
				p.Kept[one.Reference()] = true
			}
			if pool.mayBeFreed() {
				p.Freed[one.Reference()] = true
			}
			// A NodePool can be in the plan for itself and for its ConfigMaps.
			if d := p.delayOfLive(pool, one); p.Result.Pools[one.Reference()].Stage == propagation.Arrived {
				p.Result.Pools[one.Reference()] = d
			}
		}
		if len(live[pool]) == 0 && !f.dropped[pool] {
			p.addAbsent(pool)
		}
	}
	p.Growing = lists.Distinct(p.Growing)
	return p.Result, nil
}

// listed reports whether a reading has the objects of a kind. The roles allow no get on them.
func listed(kind model.GroupKind) bool {
	return kinds.RoleOf(kind) == kinds.Cluster || kinds.RoleOf(kind) == kinds.Pool
}

func (p *pass) find(ref model.Reference) *model.Object {
	for _, s := range []*model.Snapshot{p.fetched, p.Snapshot} {
		if o, ok := s.Get(ref.GroupKind, ref.Namespace, ref.Name); ok {
			return o
		}
	}
	return nil
}

// match finds the live pools of each planned one.
func (p *pass) match() map[*Pool][]propagation.Pool {
	candidates := map[model.Reference][]propagation.Pool{}
	for _, live := range p.Input.Pools {
		refs := append(configsOf(live), live.Reference(), clusterOf(live.Kind, live.Namespace, live.Cluster))
		for _, ref := range refs {
			candidates[ref] = append(candidates[ref], live)
		}
	}
	out := map[*Pool][]propagation.Pool{}
	for _, pool := range p.plan.Pools {
		out[pool] = lists.Filter(candidates[pool.Definition], pool.is)
	}
	return out
}

// delayOfEdits is that of the first edit of a pool that is missing.
func (p *pass) delayOfEdits(pool *Pool) propagation.Delay {
	outdated := p.hasOutcome(pool, overtaken)
	for _, e := range pool.edits {
		d, missing := p.delays[e]
		exists := p.find(e.ref) != nil
		switch {
		case !missing:
		case outdated && !exists: // the later change may have removed what this one created
		case pool.Fate == Freed && e.refused && exists: // only a template that was never created can take the edit
		default:
			return d
		}
	}
	return propagation.Delay{}
}

func (p *pass) hasOutcome(pool *Pool, wanted ...outcome) bool {
	return slices.ContainsFunc(pool.edits, func(e *edit) bool { return slices.Contains(wanted, p.outcomes[e]) })
}

func (p *pass) delayOfLive(pool *Pool, live propagation.Pool) propagation.Delay {
	switch {
	case pool.hidden:
		return p.awaitReaction(live)
	case pool.Fate != Deleted:
		return p.delayOfEdits(pool)
	case deleting(live.Object), deleting(p.find(pool.Cluster)):
		return propagation.Delay{}
	case pool.inTopology() && len(pool.edits) > 0 && pool.edits[0].ref == pool.Definition:
		return p.delayOfEdits(pool) // then it is the turn of the topology controller
	}
	return notArrived(live.Reference(), "NotDeleted", "it is not deleted yet")
}

func deleting(o *model.Object) bool {
	return o != nil && o.Get("metadata", "deletionTimestamp").Exists()
}

func (p *pass) addAbsent(pool *Pool) {
	definition := p.find(pool.Definition)
	d := p.delayOfEdits(pool)
	switch {
	case pool.isNodeConfig() && definition == nil && d.Stage != propagation.Arrived:
		p.Absent[pool.Definition] = d
	case pool.isNodeConfig():
		p.Notes = append(p.Notes, "no NodePool of this cluster uses "+title(pool.Definition)+", so it is not waited for")
	case pool.Fate == Deleted && pool.isCluster() && definition != nil:
		p.Absent[pool.Definition] = notArrived(pool.Definition, "NotDeleted", "it is not gone yet")
	case pool.Fate == Deleted && !p.seen[pool]:
		p.Gone = append(p.Gone, pool)
	case pool.Fate == Deleted, pool.Fate != Created && p.seen[pool]:
	case d.Stage != propagation.Arrived:
		p.Absent[pool.Definition] = d
	case definition == nil:
		p.Absent[pool.Definition] = notArrived(pool.Definition, "NotCreated", "it does not exist yet")
	case pool.lacksEntry(definition) && !p.hasOutcome(pool, overtaken, superseded):
		// An edit that only removes fields of an entry seems to have arrived where the entry has not.
		p.Absent[pool.Definition] = notArrived(pool.Definition, "NotApplied", "its topology has no pool "+pool.Entry+" yet")
	case pool.inTopology():
		p.Growing = append(p.Growing, definition)
	default: // it came after the pools were read
		p.Absent[pool.Definition] = notArrived(pool.Definition, "NotRead", "it is not among the pools yet")
	}
}

// awaitReaction stands in for the comparison of a hidden value.
func (p *pass) awaitReaction(live propagation.Pool) propagation.Delay {
	const why = "only a hidden value, a Secret or a controller changes, so the arrival cannot be compared"
	ref := live.Reference()
	now := baseline{spec: Fingerprint(live.Object), rolling: p.Rolling[ref]}
	first, known := p.baselines[ref]
	switch {
	case !known:
		p.baselines[ref] = &now
	case first == nil:
		return propagation.Delay{}
	case now.spec != first.spec, now.rolling && !first.rolling:
		p.baselines[ref] = nil
		p.Notes = append(p.Notes, title(ref)+": "+why+"; the pool has reacted")
		return propagation.Delay{}
	case p.Now.Sub(p.started) >= reactionTime:
		p.baselines[ref] = nil
		p.Notes = append(p.Notes, fmt.Sprintf("%s: %s; the pool did not react within %s", title(ref), why, reactionTime))
		return propagation.Delay{}
	default:
		first.rolling = now.rolling
	}
	return notArrived(ref, "NotComparable", fmt.Sprintf("%s; the pool gets %s to react", why, reactionTime))
}

// Fingerprint changes with every edit of a pool, except for what scaling writes.
func Fingerprint(pool *model.Object) string {
	parts := []string{pool.Get("metadata", "uid").Text()}
	for name, v := range pool.Get("spec").Fields() {
		if name != "replicas" && name != "providerIDList" {
			parts = append(parts, name, manifest.Canonical(v))
		}
	}
	return manifest.Hash(parts...)
}
