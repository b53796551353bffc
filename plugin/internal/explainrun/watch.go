package explainrun

import (
	"cmp"
	"context"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/metrics"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/pool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
)

// Watch follows the selected pools of a cluster with their findings, for explain --watch and the exporter.
type Watch struct{ tracker *tracker }

// WatchOptions say how a cluster is followed.
type WatchOptions struct {
	Pause Pause
	// Metrics is true if the global findings (those about no single pool) are published too.
	Metrics bool
}

// Reading is the state of a Watch after an update.
type Reading struct {
	At    time.Time
	Pools []WatchedPool
	// Findings are the global ones, about no single pool.
	Findings []metrics.FindingClass
	// Refusals are the denied list requests because of which pools may be missing. Unreadable has their kinds.
	Refusals   []model.Problem
	Unreadable []string
	// Stale is true if a watch is backing off, so that some objects may be out of date.
	Stale bool
}

// WatchedPool is a pool of a Reading.
type WatchedPool struct {
	pool.Status
	// Shown is true if the filter selects the pool.
	Shown    bool
	Findings []metrics.FindingClass
}

// NewWatch finds the namespace to follow, and reads no pool yet.
func NewWatch(ctx context.Context, request Request, options WatchOptions) (*Watch, error) {
	req := request.withDefaults()
	q := newQuery(req)
	live.LimitRequests(req.Config, defaultRequestTimeout)
	t, err := newTracker(ctx, req, q, options.Pause)
	if err != nil {
		return nil, cmp.Or(checkNamesArePools(req, q.names), err)
	}

	t.withFindings = true
	t.publishesGlobalFindings = options.Metrics
	return &Watch{tracker: t}, nil
}

// Start is the first Update, which shows its progress.
func (w *Watch) Start(ctx context.Context) error {
	t := w.tracker
	t.progressDisplay = startProgress(t.req)
	err := t.update(ctx, time.Now())
	t.progressDisplay.Stop()
	t.progressDisplay = nil // later updates print their own lines
	return err
}

// CheckNames fails if a name has no pool in the latest reading.
func (w *Watch) CheckNames(ctx context.Context) error {
	t := w.tracker
	listed := *t.listed
	if len(listed.unmatchedNames) == 0 {
		return nil
	}

	search := searchAllNamespaces(ctx, t.req, listed)
	return cmp.Or(checkNamesArePools(t.req, t.query.names), checkNamedPools(t.req, listed, search))
}

// Wait returns after a change, or after the pause. It is false if the context has ended.
func (w *Watch) Wait(ctx context.Context) bool { return w.tracker.watch.Wait(ctx) }

// Update applies the watched changes, and evaluates the affected pools.
func (w *Watch) Update(ctx context.Context) error { return w.tracker.update(ctx, time.Now()) }

// Now is the time of the latest update, also of one that failed.
func (w *Watch) Now() time.Time { return w.tracker.req.Now }

// Note returns a warning that watches are impossible or throttled, each only once.
func (w *Watch) Note() string { return w.tracker.watchNote() }

// Close ends the watches.
func (w *Watch) Close() { w.tracker.reset() }

// Reading returns the current state. It may only be called after a successful update.
func (w *Watch) Reading() Reading {
	t := w.tracker
	listed := t.listed.snapshot
	return Reading{
		At:         t.req.Now,
		Pools:      lists.Map(t.pools, func(p trackedPool) WatchedPool { return WatchedPool{p.Status, p.shown, p.findings} }),
		Findings:   t.globalFindings,
		Refusals:   refusalsHidingPools(listed),
		Unreadable: unreadableKinds(listed),
		Stale:      len(t.watch.Throttled(0)) > 0,
	}
}
