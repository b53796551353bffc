package wait

import (
	"context"
	"errors"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/wallclock"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/explainrun"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/waitrun/propagation"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// poller reads the state of the awaited pools from the cluster.
type poller struct {
	observer *explainrun.Observer
	// cluster is the connection of the latest observation.
	cluster *source.Cluster
	tracer  propagation.Tracer
	// change is nil without --filename.
	change *changeTracker
	// revision is nil without --revision, and once the commit is applied.
	revision *revisionTracker
	// revisionCaveat is set if the commit is only assumed to be applied.
	revisionCaveat string
	// selectionMatched stays true after the first match. A pool that is missing later was deleted.
	selectionMatched bool
	// sawHyperShift and sawClusterAPI record which kinds of pools any poll has selected.
	sawHyperShift, sawClusterAPI bool
}

// permanentError is an error that a retry cannot fix.
type permanentError struct{ error }

// pollAgain is like poll, but after a transient error it returns a copy of last with err set.
func (r *poller) pollAgain(ctx context.Context, last *pollResult) (*pollResult, error) {
	current, err := r.poll(ctx)
	if err == nil || errors.As(err, &permanentError{}) {
		return current, err
	}
	failedPoll := *last
	failedPoll.at = wallclock.Now(ctx)
	failedPoll.err = err
	return &failedPoll, nil
}

func (r *poller) poll(ctx context.Context) (*pollResult, error) {
	now := wallclock.Now(ctx)
	observed, err := r.observer.Observe(ctx, now)
	if err != nil {
		return nil, err
	}
	r.cluster = observed.Cluster
	notes, err := r.checkUnreadableKinds(observed)
	if err != nil {
		return nil, err
	}
	if observed.Note != "" {
		notes = append(notes, observed.Note)
	}

	var out *pollResult
	if r.change != nil {
		out, err = r.pollChange(ctx, now, observed)
	} else {
		out, err = r.pollSelection(ctx, now, observed)
	}
	if err != nil {
		return nil, err
	}
	out.warnings = append(out.warnings, notes...)
	for _, s := range out.pools {
		if s.ProviderWarning != "" {
			out.warnings = append(out.warnings, s.ID.String()+": "+health.ProviderWarningSentence+": "+s.ProviderWarning)
		}
	}
	out.revisionCaveat = r.revisionCaveat
	out.readAt = out.at
	out.stale = observed.Stale
	return out, nil
}

// pollSelection reports on the pools that names and selectors select, as in `wait cluster/shop`.
//
// Right after an edit of a Cluster or its ClusterClass, a pool still looks Healthy, because the
// controllers have not passed the edit on. The tracer finds such delays, so that the pool is waited for.
func (r *poller) pollSelection(ctx context.Context, now time.Time, observed *explainrun.Observation) (*pollResult, error) {
	if observed.NotFound == nil {
		r.selectionMatched = true
	}
	commitMayAddPool := r.revision != nil
	if !r.selectionMatched && !commitMayAddPool {
		return nil, permanentError{observed.NotFound}
	}

	selectedByName := !observed.OpenEnded
	in := propagation.Input{
		Snapshot: observed.Snapshot,
		Now:      now,
		Pools:    poolsOf(observed.Pools),
		Fetch:    r.fetch,
		// These are the Clusters of which all or some pools are selected.
		FullySelected:  observed.FullySelected,
		PartlySelected: observed.PartlySelected,
		// If this is true, a selected Cluster is waited for until it has a pool.
		NeedsPool: selectedByName || len(observed.Pools) == 0,
	}
	delays, err := r.tracer.Trace(ctx, in)
	if err != nil {
		return nil, err
	}
	out := &pollResult{at: now, warnings: delays.Notes}
	for _, p := range observed.Pools {
		out.pools = append(out.pools, newPoolStatus(p, delays.Pools[p.Object.Reference()], observed.Redact))
	}
	out.addAbsent(delays.Clusters, observed) // Clusters that have yet to create a pool are waited for too.

	// With --revision, the pools' health counts only once Flux or Argo CD has applied that commit.
	if r.revision == nil {
		return out, nil
	}
	status, err := r.readSyncStatus(ctx, now, observed, delays.Inputs)
	if err != nil {
		return nil, err
	}
	isApplied := status.whyUnsynced == ""
	wasAppliedAtLastPoll := r.revision.confirming
	switch {
	case !isApplied:
		out.whyUnsynced = status.whyUnsynced
		r.revision.confirming = false
	case !wasAppliedAtLastPoll:
		// The commit is applied, but the pools may have been read before it was. Poll once more, afresh.
		r.revision.confirming = true
		r.observer.Refresh()
		return r.poll(ctx)
	default: // That second poll agrees, so later polls need not ask again.
		r.revision = nil
		r.revisionCaveat = status.caveat
	}
	return out, nil
}

func poolsOf(observed []explainrun.Observed) []propagation.Pool {
	return lists.Map(observed, func(p explainrun.Observed) propagation.Pool {
		return propagation.Pool{Object: p.Object, Cluster: p.Cluster, MayUpgradeUnseen: p.HidesVersion}
	})
}

// fetch reads single objects. Forbidden reads are recorded in the snapshot's Problems.
func (r *poller) fetch(ctx context.Context, refs []model.Reference, versions map[model.GroupKind]string) (*model.Snapshot, error) {
	r.cluster.Versions = versions
	found, err := r.cluster.FollowAll(ctx, refs, source.TemplateEvidence)
	if err != nil {
		return nil, err
	}
	return found.Snapshot(), nil
}
