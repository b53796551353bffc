package explainrun

import (
	"context"
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolname"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
)

// Observer selects and assesses the pools of a live cluster as explain does, for a command such as wait.
// The command calls Observe and Wait in turn until it is satisfied, and then Close.
type Observer struct {
	req *Request
	// query is the selection with which a tracker starts.
	query query
	pause Pause
	// tracker keeps the pools current from watches. It is nil until the first call of Observe.
	tracker *tracker
	// last is the latest observation. It is reused until the tracker's evaluationCount changes.
	last                *Observation
	lastEvaluationCount int
}

// NewObserver returns an Observer that has not read anything yet.
func NewObserver(request Request, pause Pause) *Observer {
	req := request.withDefaults()
	live.LimitRequests(req.Config, defaultRequestTimeout) // a server that never answers must not hold later polls
	return &Observer{req: req, query: newQuery(req), pause: pause}
}

// SelectClusters selects the given pools, and all pools of the given clusters. Any may be absent.
func (ob *Observer) SelectClusters(clusters []model.Reference) {
	ob.Close()
	ob.req.Selection.AllNamespaces = true
	ob.req.Selection.Namespace = ""
	ob.query.names = lists.Map(clusters, func(r model.Reference) poolname.Ref {
		return poolname.Ref{Text: r.Name, Kind: strings.ToLower(r.Kind), Namespace: r.Namespace, Name: r.Name, Exact: true}
	})
}

// SelectsClusters reports whether the selection means all pools of some Cluster or HostedCluster, and so
// also a new one.
func (ob *Observer) SelectsClusters() bool {
	q := ob.query
	if ob.tracker != nil {
		q = ob.tracker.query // Its names are resolved.
	}

	if len(q.names) == 0 {
		return q.cluster != "" || q.hostedCluster != ""
	}
	return slices.ContainsFunc(q.names, poolname.Ref.NamesCluster)
}

// Wait returns after a change, or after the interval. It is false if the context has ended.
func (ob *Observer) Wait(ctx context.Context) bool {
	return ob.tracker == nil || ob.tracker.watch.Wait(ctx)
}

// Refresh makes the next Observe read everything from the server, because the watches of different
// kinds can lag behind each other.
func (ob *Observer) Refresh() {
	if ob.tracker != nil {
		ob.tracker.reset()
	}
}

// Close ends the watches.
func (ob *Observer) Close() {
	ob.Refresh()
	ob.tracker = nil
	ob.last = nil
}

// Observe reads the cluster on the first call, and applies the watched changes on later ones.
func (ob *Observer) Observe(ctx context.Context, now time.Time) (_ *Observation, err error) {
	if ob.tracker == nil {
		ob.tracker, err = newTracker(ctx, ob.req, ob.query, ob.pause)
		if err != nil {
			return nil, err
		}
	}

	t := ob.tracker
	if err := t.update(ctx, now); err != nil {
		return nil, err
	}
	isFirst := ob.last == nil
	if isFirst && t.lacksPools() {
		// The user may have chosen the wrong namespace. Look once, so that the error can name the right one.
		t.namespaceSearch = searchAllNamespaces(ctx, t.req, *t.listed)
	}
	if isFirst || ob.lastEvaluationCount != t.evaluationCount {
		ob.last = t.observation()
		ob.lastEvaluationCount = t.evaluationCount
	}

	out := *ob.last
	out.Pools = lists.Map(t.pools, func(p trackedPool) Observed { return p.Observed })
	out.Note = t.watchNote()
	out.Stale = len(t.watch.Throttled(0)) > 0
	out.Cluster = new(*t.cluster) // The caller may change the settings of its copy of the client.
	return &out, nil
}

// lacksPools reports whether no pool is selected or a name matches none. SelectClusters allows both.
func (t *tracker) lacksPools() bool {
	// Only SelectClusters sets names that were not parsed from arguments.
	fromSelectClusters := len(t.query.args) == 0 && len(t.query.names) > 0
	return !fromSelectClusters && (len(t.pools) == 0 || len(t.listed.unmatchedNames) > 0)
}
