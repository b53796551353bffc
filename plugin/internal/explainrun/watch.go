package explainrun

import (
	"context"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/metrics"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/pool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
)

// Watch follows the selected pools of a cluster with their findings, for explain --watch and the exporter.
type Watch struct{ tracker *tracker }

// WatchOptions say how a cluster is followed.
type WatchOptions struct {
	Pause Pause
	// Metrics is true if the findings about no single pool are published too.
	Metrics bool
}

// Reading is the state of a Watch after an update.
type Reading struct {
	At    time.Time
	Pools []WatchedPool
	// Findings are about no single pool.
	Findings []metrics.Finding
	// Refusals are the lists without which pools may be missing, and Unreadable their kinds.
	Refusals   []model.Problem
	Unreadable []string
}

// WatchedPool is a pool of a Reading.
type WatchedPool struct {
	pool.Status
	// Shown is true if the filter selects the pool.
	Shown    bool
	Findings []metrics.Finding
}

// NewWatch finds the namespace to follow, and reads no pool yet.
func NewWatch(ctx context.Context, req Request, options WatchOptions) (*Watch, error) {
	o := newRun(req)
	live.LimitRequests(req.Config, silence) // a server that never answers must not hold later polls
	t, err := newTracker(ctx, o, options.Pause)
	if err != nil {
		return nil, o.meant(err)
	}

	t.reports = true
	t.recounts = options.Metrics
	return &Watch{tracker: t}, nil
}

// Start is the first Update, which shows its progress.
func (w *Watch) Start(ctx context.Context) error {
	t := w.tracker
	t.showProgress()
	err := t.update(ctx, time.Now())
	t.progress.Stop()
	t.progress = nil // the lines are progress enough
	return err
}

// CheckNames fails if a name has no pool in the latest reading.
func (w *Watch) CheckNames(ctx context.Context) error {
	listed := w.tracker.listed
	if len(listed.missing) == 0 {
		return nil
	}
	listed.survey(ctx)
	return listed.meant(listed.missingError())
}

// Wait returns after a change, or after the pause. It is false if the context has ended.
func (w *Watch) Wait(ctx context.Context) bool { return w.tracker.source.Wait(ctx) }

// Update takes in what has changed.
func (w *Watch) Update(ctx context.Context) error { return w.tracker.update(ctx, time.Now()) }

// Now is the time of the latest update, also of one that failed.
func (w *Watch) Now() time.Time { return w.tracker.Now }

// Note says, once each, that watches are impossible or throttled.
func (w *Watch) Note() string { return w.tracker.watchNote() }

// Close ends the watches.
func (w *Watch) Close() { w.tracker.reset() }

// Reading may be called after an update that succeeded.
func (w *Watch) Reading() Reading {
	t := w.tracker
	listed := t.listed.snapshot
	return Reading{
		At:         t.Now,
		Pools:      lists.Map(t.pools, func(p tracked) WatchedPool { return WatchedPool{p.Status, p.shown, p.findings} }),
		Findings:   t.findings,
		Refusals:   lists.Filter(listed.Problems(), func(p model.Problem) bool { return hidesPools(p.Kind) }),
		Unreadable: unreadableKinds(listed),
	}
}
