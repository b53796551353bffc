package wait

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/explainrun"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/propagation"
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
	failedPoll.at = time.Now()
	failedPoll.err = err
	return &failedPoll, nil
}

func (r *poller) poll(ctx context.Context) (*pollResult, error) {
	now := time.Now()
	observed, err := r.observer.Observe(ctx, now)
	if err != nil {
		return nil, err
	}
	r.cluster = observed.Cluster
	notes, err := r.checkUnreadableKinds(observed)
	if observed.Note != "" {
		notes = append(notes, observed.Note)
	}
	if err != nil {
		return nil, err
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
	out.revisionCaveat = r.revisionCaveat
	out.stale = observed.Stale
	return out, nil
}

// pollSelection reports on the pools that names and selectors select.
func (r *poller) pollSelection(ctx context.Context, now time.Time, observed *explainrun.Observation) (*pollResult, error) {
	if observed.NotFound == nil {
		r.selectionMatched = true
	}
	if !r.selectionMatched && r.revision == nil {
		return nil, permanentError{observed.NotFound}
	}
	// Find each pool's delay: how far the controllers have passed on the latest edit of its Cluster or
	// class.
	in := propagation.Input{Snapshot: observed.Snapshot, Now: now, Pools: poolsOf(observed.Pools), FullySelected: observed.FullySelected, PartlySelected: observed.PartlySelected, Fetch: r.fetch}
	selectedByName := !observed.OpenEnded
	in.NeedsPool = selectedByName || len(observed.Pools) == 0 // If so, wait until a selected Cluster has a pool.
	delays, err := r.tracer.Trace(ctx, in)
	if err != nil {
		return nil, err
	}
	out := &pollResult{at: now, warnings: delays.Notes}
	for _, p := range observed.Pools {
		out.pools = append(out.pools, newPoolStatus(p, delays.Pools[p.Object.Reference()], observed.Redact))
	}
	out.addAbsent(delays.Clusters, observed)

	// With --revision, the pools' health counts only once Flux or Argo CD has applied that commit.
	if r.revision == nil {
		return out, nil
	}
	caveat, err := r.awaitRevision(ctx, out, observed, delays.Inputs)
	switch {
	case err != nil:
		return nil, err
	case out.whyUnsynced != "": // The commit is not applied yet.
		r.revision.confirming = false
	case r.revision.confirming: // Two polls in a row found it applied.
		r.revision = nil
		r.revisionCaveat = caveat
	default:
		// The commit appears to be applied. Confirm that with fresh data.
		r.revision.confirming = true
		r.observer.Refresh()
		return r.poll(ctx)
	}
	return out, nil
}

func poolsOf(observed []explainrun.Observed) []propagation.Pool {
	return lists.Map(observed, func(p explainrun.Observed) propagation.Pool {
		return propagation.Pool{Object: p.Object, Cluster: p.Cluster}
	})
}

// checkUnreadableKinds fails if a needed kind could not be listed, because missing pools would look
// like success. It allows a user to have access to only one of HyperShift and Cluster API.
func (r *poller) checkUnreadableKinds(observed *explainrun.Observation) (notes []string, err error) {
	// FullySelected and PartlySelected are the Clusters of which all or some pools are selected.
	r.sawClusterAPI = r.sawClusterAPI || len(observed.FullySelected)+len(observed.PartlySelected) > 0
	for _, p := range observed.Pools {
		hosted := p.Object.GroupKind() == nodepool.NodePoolKind
		r.sawHyperShift = r.sawHyperShift || hosted
		r.sawClusterAPI = r.sawClusterAPI || !hosted
	}
	for _, p := range observed.Snapshot.Problems() {
		var needed bool
		switch {
		case p.Kind == nodepool.NodePoolKind, p.Kind == nodepool.HostedClusterKind:
			needed = r.sawHyperShift || !r.sawClusterAPI
		case isClusterAPIOwner(p.Kind):
			needed = r.sawClusterAPI || !r.sawHyperShift
		default:
			continue
		}
		if needed {
			return nil, fmt.Errorf("%s: %s", p.Message, p.How)
		}
		if observed.OpenEnded { // The pools are selected by namespace or labels, not by name.
			notes = append(notes, p.Message+", so they are not waited for")
		}
	}
	return notes, nil
}

func isClusterAPIOwner(kind model.GroupKind) bool {
	switch kind {
	case pools.ClusterKind, pools.MachineDeploymentKind, pools.MachinePoolKind:
		return true
	}
	return kind.Group == pools.KubeadmPlaneKind.Group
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
