package explainrun

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/pool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolname"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/suppression"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// Observer selects and assesses the pools of a live cluster as explain does, for another command.
type Observer struct {
	run   *run
	pause Pause
	// tracker keeps the pools current from watches. It is nil until the first call of Observe.
	tracker *tracker
	// last is the latest observation. It is reused until the tracker's evaluationCount changes.
	last                *Observation
	lastEvaluationCount int
}

// NewObserver returns an Observer that has not read anything yet.
func NewObserver(req Request, pause Pause) *Observer {
	live.LimitRequests(req.Config, defaultRequestTimeout) // a server that never answers must not hold later polls
	return &Observer{run: newRun(req), pause: pause}
}

// SelectClusters selects the given pools, and all pools of the given clusters. Any may be absent.
func (ob *Observer) SelectClusters(clusters []model.Reference) {
	ob.Close()
	ob.run.Selection.AllNamespaces = true
	ob.run.Selection.Namespace = ""
	ob.run.selection.names = lists.Map(clusters, func(r model.Reference) poolname.Ref {
		return poolname.Ref{Text: r.Name, Kind: strings.ToLower(r.Kind), Namespace: r.Namespace, Name: r.Name, Exact: true}
	})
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

// Observation is the state of the selected pools at one time.
type Observation struct {
	Snapshot *model.Snapshot
	// Cluster reads other objects, and watches them from then on.
	Cluster *source.Cluster
	Pools   []Observed
	// FullySelected are the Clusters of which every pool is selected, including future ones. In
	// PartlySelected, a future pool may be selected.
	FullySelected, PartlySelected []*model.Object
	// OpenEnded is true if the selection can match pools of a future Cluster.
	OpenEnded bool
	// NotFound is the error about names that match nothing, or about an empty selection.
	NotFound error
	// Redact hides the input's secrets in a controller's message.
	Redact func(string) string
	// Note is a warning about the watches. Each is returned only once.
	Note string
	// Stale is true if a watch is backing off, so that some objects may be out of date. It is never
	// true directly after Refresh.
	Stale bool
}

// Observed is a pool with its health.
type Observed struct {
	pool.Status
	Object *model.Object
}

// Observe reads the cluster on the first call, and applies the watched changes on later ones.
func (ob *Observer) Observe(ctx context.Context, now time.Time) (_ *Observation, err error) {
	if ob.tracker == nil {
		if ob.tracker, err = newTracker(ctx, ob.run, ob.pause); err != nil {
			return nil, err
		}
	}

	t := ob.tracker
	if err := t.update(ctx, now); err != nil {
		return nil, err
	}
	if ob.last == nil && t.lacksPools() {
		t.listed.searchAllNamespaces(ctx) // for the hint in NotFound
	}
	if ob.last == nil || ob.lastEvaluationCount != t.evaluationCount {
		ob.last = t.observation()
		ob.lastEvaluationCount = t.evaluationCount
	}

	out := *ob.last
	out.Pools = lists.Map(t.pools, func(p trackedPool) Observed { return p.Observed })
	out.Note = t.watchNote()
	out.Stale = len(t.watch.Throttled(0)) > 0
	out.Cluster = new(*t.cluster) // the caller may set its own Versions
	return &out, nil
}

// lacksPools reports whether no pool is selected or a name matches none. SelectClusters allows both.
func (t *tracker) lacksPools() bool {
	fromSelectClusters := len(t.selection.args) == 0 && len(t.selection.names) > 0
	return !fromSelectClusters && (len(t.pools) == 0 || len(t.listed.unmatchedNames) > 0)
}

func (t *tracker) observation() *Observation {
	v := *t.listed
	v.snapshot = v.snapshot.With(slices.Collect(maps.Values(t.relatedObjects))...)
	out := &Observation{Snapshot: v.snapshot, Redact: v.redactor(), OpenEnded: v.selection.isOpenEnded()}
	out.FullySelected, out.PartlySelected = v.selectedClusters()
	// A named Cluster that exists is found, even if it has no pools yet.
	v.unmatchedNames = lists.Filter(v.unmatchedNames, func(n poolname.Ref) bool {
		return !slices.ContainsFunc(out.FullySelected, func(cluster *model.Object) bool { return selectsWholeCluster(n, cluster) })
	})
	out.NotFound = v.missingError()
	if out.NotFound == nil && len(t.pools)+len(out.FullySelected) == 0 {
		out.NotFound = v.emptyError()
	}
	return out
}

func (v *view) secrets() *mask.Secrets {
	return suppression.SecretsOf(v.Suppressions.Variables, v.snapshot)
}

// redactor returns a function that hides secrets. It collects them on first use.
func (v *view) redactor() func(string) string {
	secrets := sync.OnceValue(v.secrets)
	return func(text string) string {
		if text == "" {
			return ""
		}
		return secrets().Redact(mask.Report(text))
	}
}

func (v *view) emptyError() error {
	if v.hasNoPools() {
		return errors.New("no pool matches: the cluster has no pools: " + live.ManagementClusterHint)
	}
	if v.totalPools == 0 && v.namespace != "" {
		return fmt.Errorf("no pool matches: namespace %s has no pools; %s", v.namespace, v.noPoolsHint())
	}
	if v.namespace == "" {
		return fmt.Errorf("no pool matches: the cluster has %s", poolCount(v.totalPools))
	}
	return fmt.Errorf("no pool matches: namespace %s has %s; choose another with -n, or all with -A", v.namespace, poolCount(v.totalPools))
}

// isOpenEnded reports whether a new Cluster's pools could be selected.
func (s selection) isOpenEnded() bool {
	if s.cluster != "" || s.hostedCluster != "" {
		return false
	}
	return len(s.names) == 0 || slices.ContainsFunc(s.names, func(n poolname.Ref) bool { return n.Name == "" })
}

func selectsWholeCluster(n poolname.Ref, cluster *model.Object) bool {
	everything := n.Kind == "" && n.Name == ""
	return (n.Kind == poolname.Cluster || everything) && n.Selects(poolname.Of(cluster, cluster.Name))
}

// selectedClusters returns the Clusters whose future pools are all selected, and those of which only
// some may be, because of a selector or an argument that names only a kind.
func (v *view) selectedClusters() (fully, partly []*model.Object) {
	s := v.selection
	if s.hostedCluster != "" {
		return nil, nil
	}
	s.namespace = v.namespace
	s.matchesSelectors = nil // they apply to pools, not to Clusters
	kindOnly := slices.ContainsFunc(s.names, func(n poolname.Ref) bool { return n.Name == "" })
	for _, cluster := range v.snapshot.List(pools.ClusterKind, "") {
		if pools.Hosted(cluster) || !s.passesFilters(cluster, cluster.Name) {
			continue
		}
		coversCluster := len(s.names) == 0 || slices.ContainsFunc(s.names, func(n poolname.Ref) bool { return selectsWholeCluster(n, cluster) })
		switch {
		case coversCluster && v.selection.matchesSelectors == nil:
			fully = append(fully, cluster)
		case coversCluster || kindOnly:
			partly = append(partly, cluster)
		}
	}
	return fully, partly
}
