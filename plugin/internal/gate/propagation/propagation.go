package propagation

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
)

// Stage says how far an edit has come on its way to a pool.
type Stage int

const (
	// Arrived means that the pool's health describes the latest edit.
	Arrived Stage = iota
	// Unseen means that a controller has yet to look at the edit, which may repair the pool.
	Unseen
	// Underway means that the controllers have seen the edit, and are not done with it.
	Underway
	// Failed means that a controller has seen the edit, and cannot pass it on.
	Failed
	// Paused means that the edit goes no further until a pause ends.
	Paused
)

// Delay says where an edit is held up on its way to a pool. The zero value is no delay.
type Delay struct {
	Stage Stage
	// Object is "Kind/name".
	Object, Reason, Message string
	// GracePeriod is set if the delay simply ends after this time, because no controller reports progress.
	GracePeriod time.Duration
}

func newDelay(stage Stage, o *model.Object, reason, format string, args ...any) Delay {
	return Delay{Stage: stage, Object: o.Kind + "/" + o.Name, Reason: reason, Message: fmt.Sprintf(format, args...)}
}

// timedDelay returns a delay that ends after a grace period.
func timedDelay(d time.Duration, o *model.Object, format string, args ...any) Delay {
	out := newDelay(Unseen, o, "JustEdited", format, args...)
	out.GracePeriod = d
	return out
}

// Pool is a pool with the name of its Cluster or HostedCluster.
type Pool struct {
	*model.Object
	Cluster string
}

// Fetch reads single objects, in the given API versions where there are any. It omits those that are
// absent or forbidden; the latter are among the snapshot's problems.
type Fetch func(ctx context.Context, refs []model.Reference, versions map[model.GroupKind]string) (*model.Snapshot, error)

// Input is one poll of a management cluster.
type Input struct {
	Snapshot *model.Snapshot
	Now      time.Time
	Pools    []Pool
	// FullySelected are the Clusters of which every pool is wanted, even one that does not exist yet. A
	// new pool of PartlySelected may be wanted, which shows once it exists.
	FullySelected, PartlySelected []*model.Object
	// NeedsPool is true if a fully selected Cluster without pools is waited for until it has one.
	NeedsPool bool
	Fetch     Fetch
}

// Result has the edits that have not arrived.
type Result struct {
	// Pools has the delays of existing pools. Clusters has those of pools that are yet to be created.
	Pools, Clusters map[model.Reference]Delay
	// Inputs are the objects through which an edit can reach the pools.
	Inputs []*model.Object
	// Notes say what could not be verified.
	Notes []string
}

// Tracer follows edits over successive polls. The zero value is ready for use.
type Tracer struct {
	firstSeen map[model.Reference]firstRead
	// compared has the last comparison of each pool with its class.
	compared map[model.Reference]comparison
	// lastBusy is when the operator was last seen to have work left on a HostedCluster.
	lastBusy map[model.Reference]time.Time
	// refreshes track the instance groups of MachinePools.
	refreshes map[model.Reference]*instanceRefresh
	hadPools  map[model.Reference]bool
}

// firstRead is when a version of an object was first read.
type firstRead struct {
	version string
	at      time.Time
}

// trace is the state of one call of Trace.
type trace struct {
	// tracer has what earlier polls showed.
	tracer *Tracer
	input  Input
	result Result
	// fetched has the objects that were requested by name. It has nil for one that is absent or forbidden.
	fetched  map[model.Reference]*model.Object
	versions map[model.GroupKind]string
}

// Trace finds the delays in one poll.
func (t *Tracer) Trace(ctx context.Context, in Input) (Result, error) {
	if t.firstSeen == nil {
		t.firstSeen = map[model.Reference]firstRead{}
		t.compared = map[model.Reference]comparison{}
		t.lastBusy = map[model.Reference]time.Time{}
		t.refreshes = map[model.Reference]*instanceRefresh{}
		t.hadPools = map[model.Reference]bool{}
	}
	tr := &trace{tracer: t, input: in, fetched: map[model.Reference]*model.Object{}, versions: map[model.GroupKind]string{}}
	tr.result = Result{Pools: map[model.Reference]Delay{}, Clusters: map[model.Reference]Delay{}}

	var nodePools, clusterAPIPools []Pool
	for _, p := range in.Pools {
		if p.GroupKind() == nodepool.NodePoolKind {
			nodePools = append(nodePools, p)
		} else {
			clusterAPIPools = append(clusterAPIPools, p)
		}
	}

	if err := tr.traceNodePools(ctx, nodePools); err != nil {
		return Result{}, err
	}
	if err := tr.traceClusterPools(ctx, clusterAPIPools); err != nil {
		return Result{}, err
	}
	if err := tr.traceMissingPools(ctx); err != nil {
		return Result{}, err
	}
	tr.result.Inputs = tr.inputs()
	return tr.result, nil
}

// inputs are the pools' Clusters and HostedClusters, and what was fetched.
func (t *trace) inputs() []*model.Object {
	found := map[*model.Object]bool{}
	for _, o := range t.fetched {
		found[o] = true
	}
	for _, p := range t.input.Pools {
		kind := pools.ClusterKind
		if p.GroupKind() == nodepool.NodePoolKind {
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
func (t *trace) record(p Pool, delays ...Delay) {
	if d := firstDelay(delays...); d.Stage != Arrived {
		t.result.Pools[p.Reference()] = d
	}
}

func firstDelay(delays ...Delay) Delay {
	for _, d := range delays {
		if d.Stage != Arrived {
			return d
		}
	}
	return Delay{}
}

// fetch reads those of the objects that were not requested yet.
func (t *trace) fetch(ctx context.Context, refs []model.Reference) error {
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
func (t *trace) find(ref model.Reference) *model.Object {
	if o, ok := t.input.Snapshot.Get(ref.GroupKind, ref.Namespace, ref.Name); ok {
		return o
	}
	return t.fetched[ref]
}

func (t *trace) fetchMissing(ctx context.Context, refs []model.Reference) error {
	return t.fetch(ctx, slices.DeleteFunc(refs, func(ref model.Reference) bool { return t.find(ref) != nil }))
}

func referenceIn(namespace string, ref model.Value) model.Reference {
	return model.Reference{GroupKind: model.RefKind(ref), Namespace: namespace, Name: ref.Get("name").Text()}
}

func generation(o *model.Object) int {
	n, _ := o.Get("metadata", "generation").Int()
	return n
}

func isDeleting(o *model.Object) bool { return o.Get("metadata", "deletionTimestamp").Exists() }

// whilePaused turns a delay into one that lasts as long as a pause, unless it ends by time.
func whilePaused(d Delay) Delay {
	if d.Stage != Arrived && d.GracePeriod == 0 {
		d.Stage = Paused
	}
	return d
}

// unobservedDelay is the delay of an object whose controller reports only earlier generations. An
// object that reports no generation has none.
func unobservedDelay(o *model.Object) Delay {
	if o == nil {
		return Delay{}
	}
	seen, _ := o.Get("status", "observedGeneration").Int()
	for _, c := range conditions.Of(o) {
		seen = max(seen, c.ObservedGeneration)
	}
	if seen == 0 || seen >= generation(o) {
		return Delay{}
	}
	return notObserved(o)
}

func notObserved(o *model.Object) Delay {
	return newDelay(Unseen, o, "NotObserved", "its controller has not seen generation %d yet", generation(o))
}

// editedAt returns the latest time at which an object can have been edited. Writes of the status count,
// because an edit that only removes a field leaves no time in managedFields.
func (t *trace) editedAt(o *model.Object) time.Time {
	version := o.Get("metadata", "uid").Text() + "/" + o.Get("metadata", "generation").Text()
	if generation(o) == 0 {
		version += o.Get("metadata", "resourceVersion").Text()
	}
	seen := t.tracer.firstSeen[o.Reference()]
	if seen.version != version {
		seen = firstRead{version, t.input.Now}
		t.tracer.firstSeen[o.Reference()] = seen
	}
	at := o.Get("metadata", "creationTimestamp").Time()
	if generation(o) != 1 {
		at = lastWrite(o, at)
	}
	// An edit cannot be later than the poll that first showed it, whatever the server's timestamps say.
	if at.After(seen.at) {
		return seen.at
	}
	return at
}

// lastWrite returns the latest of at and the times in managedFields.
func lastWrite(o *model.Object, at time.Time) time.Time {
	for _, entry := range o.Get("metadata", "managedFields").Items() {
		if written := entry.Get("time").Time(); written.After(at) {
			at = written
		}
	}
	return at
}
