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
	// tracker is nil until the first reading.
	tracker *tracker
	// last is the latest reading, of so many evaluations.
	last        *Observation
	evaluations int
}

// NewObserver reads nothing yet.
func NewObserver(req Request, pause Pause) *Observer {
	live.LimitRequests(req.Config, silence) // a server that never answers must not hold later polls
	return &Observer{run: newRun(req), pause: pause}
}

// SelectClusters selects pools, and all pools of Clusters and HostedClusters. Any may be absent.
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
	return ob.tracker == nil || ob.tracker.source.Wait(ctx)
}

// Refresh makes the next reading ask the server for everything: the watches of two kinds
// need not be equally far.
func (ob *Observer) Refresh() {
	if ob.tracker != nil {
		ob.tracker.reset()
	}
}

// Close ends the watches.
func (ob *Observer) Close() {
	ob.Refresh()
	ob.tracker, ob.last = nil, nil
}

// Observation is one reading of the selected pools.
type Observation struct {
	Snapshot *model.Snapshot
	// Cluster reads other objects, and follows them from then on.
	Cluster *source.Cluster
	Pools   []Observed
	// Whole are the Clusters of which every pool is selected, also one that is created later.
	// Of Partly, such a pool may be.
	Whole, Partly []*model.Object
	// Open is true if the selection is no list of names.
	Open bool
	// NotFound is the error about names that match nothing, or about an empty selection.
	NotFound error
	// Redact hides the secrets of the reading in a controller's words.
	Redact func(string) string
	// Note is said once, and empty in other readings.
	Note string
	// Stale is true if a watch is backing off, so that some objects may be out of date. The
	// reading after Refresh never is.
	Stale bool
}

// Observed is a pool with its health.
type Observed struct {
	pool.Status
	Object *model.Object
}

// Observe reads the cluster the first time, and later takes in what has changed.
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
		t.listed.survey(ctx)
	}
	if ob.last == nil || ob.evaluations != t.evaluations {
		ob.last, ob.evaluations = t.observation(), t.evaluations
	}
	out := *ob.last
	out.Pools = lists.Map(t.pools, func(p tracked) Observed { return p.Observed })
	out.Note = t.watchNote()
	out.Stale = len(t.source.Throttled(0)) > 0
	out.Cluster = new(*t.cluster) // the caller may set its own Versions
	return &out, nil
}

// lacksPools reports whether the user's own selection finds too little. The pools of a change may be absent.
func (t *tracker) lacksPools() bool {
	ofChange := len(t.selection.args) == 0 && len(t.selection.names) > 0
	return !ofChange && (len(t.pools) == 0 || len(t.listed.missing) > 0)
}

// observation has all but the pools.
func (t *tracker) observation() *Observation {
	v := *t.listed
	v.snapshot = v.snapshot.With(slices.Collect(maps.Values(t.behind))...)
	out := &Observation{Snapshot: v.snapshot, Redact: v.redactor(), Open: v.selection.open()}
	out.Whole, out.Partly = v.selectedClusters()
	v.missing = lists.Filter(v.missing, func(n poolname.Ref) bool {
		return !slices.ContainsFunc(out.Whole, func(cluster *model.Object) bool { return takesCluster(n, cluster) })
	})
	out.NotFound = v.missingError()
	if out.NotFound == nil && len(t.pools)+len(out.Whole) == 0 {
		out.NotFound = v.emptyError()
	}
	return out
}

func (v *view) secrets() *mask.Secrets {
	return suppression.SecretsOf(v.Suppressions.Variables, v.snapshot)
}

// redactor searches the reading for secrets only once there is a text to redact.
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
		return errors.New("no pool matches: the cluster has no pools: " + live.IsManagement)
	}
	if v.total == 0 && v.namespace != "" {
		return fmt.Errorf("no pool matches: namespace %s has no pools; %s", v.namespace, v.whereElse())
	}
	if v.namespace == "" {
		return fmt.Errorf("no pool matches: the cluster has %s", poolCount(v.total))
	}
	return fmt.Errorf("no pool matches: namespace %s has %s; choose another with -n, or all with -A", v.namespace, poolCount(v.total))
}

// open reports whether a new Cluster's pools could be selected.
func (s selection) open() bool {
	if s.cluster != "" || s.hostedCluster != "" {
		return false
	}
	return len(s.names) == 0 || slices.ContainsFunc(s.names, func(n poolname.Ref) bool { return n.Name == "" })
}

// takesCluster reports whether the name means every pool of a Cluster.
func takesCluster(n poolname.Ref, cluster *model.Object) bool {
	everything := n.Kind == "" && n.Name == ""
	return (n.Kind == poolname.Cluster || everything) && n.Selects(poolname.Of(cluster, cluster.Name))
}

// selectedClusters finds the Clusters whose future pools are selected, or may be.
func (v *view) selectedClusters() (whole, partly []*model.Object) {
	s := v.selection
	if s.hostedCluster != "" {
		return nil, nil
	}
	s.namespace, s.matches = v.namespace, nil
	kindOnly := slices.ContainsFunc(s.names, func(n poolname.Ref) bool { return n.Name == "" })
	for _, cluster := range v.snapshot.List(pools.ClusterKind, "") {
		if pools.Hosted(cluster) || !s.wants(cluster, cluster.Name) {
			continue
		}
		named := len(s.names) == 0 || slices.ContainsFunc(s.names, func(n poolname.Ref) bool { return takesCluster(n, cluster) })
		switch {
		case named && v.selection.matches == nil:
			whole = append(whole, cluster)
		case named || kindOnly:
			partly = append(partly, cluster)
		}
	}
	return whole, partly
}
