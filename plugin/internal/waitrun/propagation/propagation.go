package propagation

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Pool is a pool with the name of its Cluster or HostedCluster.
type Pool struct {
	*model.Object
	Cluster string
	// MayUpgradeUnseen is true if a MachinePool's version may have been edited, and nothing shows which one its
	// machines run.
	MayUpgradeUnseen bool
	// RolloutIsFollowed is true if the caller itself waits for a MachinePool's rollout, so that no fixed time applies.
	RolloutIsFollowed bool
}

// Fetch reads single objects, in the given API versions where there are any. It omits those that are
// absent or forbidden; the latter are among the snapshot's problems.
type Fetch func(ctx context.Context, refs []model.Reference, versions map[model.GroupKind]string) (*model.Snapshot, error)

// Input is one poll of a management cluster.
type Input struct {
	Snapshot *model.Snapshot
	Now      time.Time
	Pools    []Pool
	// FullySelected are the Clusters for all of whose pools the user waits, even those that do not exist yet.
	FullySelected []*model.Object
	// PartlySelected are the Clusters of which the user has selected only some pools.
	PartlySelected []*model.Object
	// Edited are the objects that the awaited change edits, if the user has named a change.
	Edited map[model.Reference]bool
	// NeedsPool is true if a fully selected Cluster without pools is waited for until it has one.
	NeedsPool bool
	Fetch     Fetch
}

// Result has the edits that have not arrived.
type Result struct {
	// Pools has the delays of existing pools. Clusters has those of pools that are yet to be created, and of a
	// Cluster's infrastructure.
	Pools, Clusters map[model.Reference]Delay
	// Inputs are the objects through which an edit can reach the pools.
	Inputs []*model.Object
	// Notes say what could not be verified.
	Notes []string
}

// Tracer follows edits over successive polls. The zero value is ready for use.
type Tracer struct {
	// firstSeen says when each object was first read in its current version.
	firstSeen map[model.Reference]firstRead
	// compared has the last comparison of each pool with its class.
	compared map[model.Reference]comparison
	// lastBusy is when the operator was last seen to have work left on a HostedCluster.
	lastBusy map[model.Reference]time.Time
	// refreshes track the instance groups of MachinePools.
	refreshes map[model.Reference]*instanceRefresh
	// hadPools has the Clusters of which any poll has shown a pool.
	hadPools map[model.Reference]bool
}

// poll is the state of one call of Trace.
type poll struct {
	// tracer has what earlier polls showed.
	tracer *Tracer
	input  Input
	result Result
	// fetched has the objects that were requested by name. It has nil for one that is absent or forbidden.
	fetched map[model.Reference]*model.Object
	// versions are the API versions in which to fetch templates: those that their ClusterClass names.
	versions map[model.GroupKind]string
}

// Trace finds the edits that have not reached their pools yet. Right after an edit of its Cluster or
// ClusterClass, a pool still has its old spec and looks healthy, so the wait command must not trust its
// health until Trace returns no Delay for it.
func (t *Tracer) Trace(ctx context.Context, in Input) (Result, error) {
	if t.firstSeen == nil {
		t.firstSeen = map[model.Reference]firstRead{}
		t.compared = map[model.Reference]comparison{}
		t.lastBusy = map[model.Reference]time.Time{}
		t.refreshes = map[model.Reference]*instanceRefresh{}
		t.hadPools = map[model.Reference]bool{}
	}
	current := &poll{tracer: t, input: in, fetched: map[model.Reference]*model.Object{}, versions: map[model.GroupKind]string{}}
	current.result = Result{Pools: map[model.Reference]Delay{}, Clusters: map[model.Reference]Delay{}}

	var nodePools, clusterAPIPools []Pool
	for _, p := range in.Pools {
		if p.GroupKind() == model.NodePoolKind {
			nodePools = append(nodePools, p)
		} else {
			clusterAPIPools = append(clusterAPIPools, p)
		}
	}

	if err := current.traceNodePools(ctx, nodePools); err != nil {
		return Result{}, err
	}
	if err := current.traceClusterPools(ctx, clusterAPIPools); err != nil {
		return Result{}, err
	}
	if err := current.traceMissingPools(ctx); err != nil {
		return Result{}, err
	}
	if err := current.traceClusterApplies(ctx); err != nil {
		return Result{}, err
	}
	current.result.Inputs = current.inputs()
	return current.result, nil
}

// inputs are the pools' Clusters and HostedClusters, and what was fetched.
func (t *poll) inputs() []*model.Object {
	found := lists.Set(slices.Collect(maps.Values(t.fetched)))
	for _, p := range t.input.Pools {
		kind := model.ClusterKind
		if p.GroupKind() == model.NodePoolKind {
			kind = nodepool.HostedClusterKind
		}
		owner, _ := t.input.Snapshot.Get(kind, p.Namespace, p.Cluster)
		found[owner] = true
	}
	delete(found, nil)
	return slices.SortedFunc(maps.Keys(found), func(a, b *model.Object) int {
		return cmp.Or(cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name))
	})
}

// record stores the first non-zero delay. Pass them in the order in which an edit travels.
func (t *poll) record(p Pool, delays ...Delay) {
	if d := firstDelay(delays...); d.Stage != Arrived {
		t.result.Pools[p.Reference()] = d
	}
}

// fetch reads those of the objects that were not requested yet.
func (t *poll) fetch(ctx context.Context, refs []model.Reference) error {
	var wanted []model.Reference
	for _, ref := range refs {
		if _, asked := t.fetched[ref]; !asked && ref.Name != "" {
			t.fetched[ref] = nil
			wanted = append(wanted, ref)
		}
	}
	if len(wanted) == 0 {
		return nil
	}
	found, err := t.input.Fetch(ctx, wanted, t.versions)
	if err != nil {
		return err
	}
	for _, o := range found.All() {
		t.fetched[o.Reference()] = o
	}
	return nil
}

// find returns an object from the snapshot or from those fetched, or nil.
func (t *poll) find(ref model.Reference) *model.Object {
	return cmp.Or(t.input.Snapshot.Find(ref), t.fetched[ref])
}

func (t *poll) fetchMissing(ctx context.Context, refs []model.Reference) error {
	return t.fetch(ctx, slices.DeleteFunc(refs, func(ref model.Reference) bool { return t.find(ref) != nil }))
}

func referenceIn(namespace string, ref model.Value) model.Reference {
	return model.Reference{GroupKind: model.RefKind(ref), Namespace: namespace, Name: ref.Get("name").Text()}
}

func generation(o *model.Object) int {
	n, _ := o.Get("metadata", "generation").Int()
	return n
}
