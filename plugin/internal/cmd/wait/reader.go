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

// reader makes readings of the cluster.
type reader struct {
	observer *explainrun.Observer
	// cluster is that of the latest observation.
	cluster *source.Cluster
	tracer  propagation.Tracer
	// change is nil without --filename.
	change *change
	// revision is nil without --revision, and once the commit is applied.
	revision *revision
	// doubt is set from then on if that could not be proven.
	doubt string
	// found is true once the selection has matched. What is missing later was deleted.
	found bool
	// hyperShift and clusterAPI say whose pools were selected in any reading.
	hyperShift, clusterAPI bool
}

// usageError is an error that another attempt does not cure.
type usageError struct{ error }

// next is a reading after the first. A failure to read is part of it, and no error.
func (r *reader) next(ctx context.Context, last *reading) (*reading, error) {
	current, err := r.read(ctx)
	if err == nil || errors.As(err, &usageError{}) {
		return current, err
	}
	unread := *last
	unread.at = time.Now()
	unread.err = err
	return &unread, nil
}

func (r *reader) read(ctx context.Context) (*reading, error) {
	now := time.Now()
	seen, err := r.observer.Observe(ctx, now)
	if err != nil {
		return nil, err
	}
	r.cluster = seen.Cluster
	notes, err := r.unreadKinds(seen)
	if seen.Note != "" {
		notes = append(notes, seen.Note)
	}
	if err != nil {
		return nil, err
	}
	var out *reading
	if r.change != nil {
		out, err = r.readChange(ctx, now, seen)
	} else {
		out, err = r.readSelection(ctx, now, seen)
	}
	if err != nil {
		return nil, err
	}
	out.warnings = append(out.warnings, notes...)
	out.doubt = r.doubt
	out.stale = seen.Stale
	return out, nil
}

// readSelection makes a reading of the pools that names and selectors mean.
func (r *reader) readSelection(ctx context.Context, now time.Time, seen *explainrun.Observation) (*reading, error) {
	if seen.NotFound == nil {
		r.found = true
	}
	if !r.found && r.revision == nil {
		return nil, usageError{seen.NotFound}
	}
	in := propagation.Input{Snapshot: seen.Snapshot, Now: now, Pools: poolsOf(seen.Pools), Whole: seen.Whole, Partly: seen.Partly, Fetch: r.fetch}
	in.NeedsPool = !seen.Open || len(seen.Pools) == 0
	delays, err := r.tracer.Trace(ctx, in)
	if err != nil {
		return nil, err
	}
	out := &reading{at: now, warnings: delays.Notes}
	for _, p := range seen.Pools {
		out.pools = append(out.pools, newStatus(p, delays.Pools[p.Object.Reference()], seen.Redact))
	}
	out.addAbsent(delays.Clusters, seen)
	if r.revision == nil {
		return out, nil
	}
	doubt, err := r.awaitRevision(ctx, out, seen, delays.Inputs)
	switch {
	case err != nil:
		return nil, err
	case out.unsynced != "":
		r.revision.confirming = false
	case r.revision.confirming:
		r.revision, r.doubt = nil, doubt
	default:
		r.revision.confirming = true
		r.observer.Refresh()
		return r.read(ctx)
	}
	return out, nil
}

func poolsOf(observed []explainrun.Observed) []propagation.Pool {
	return lists.Map(observed, func(p explainrun.Observed) propagation.Pool {
		return propagation.Pool{Object: p.Object, Cluster: p.Cluster}
	})
}

// unreadKinds refuses a reading that can lack a pool or an edit. explain only notes that,
// but here it would look like success. A server that is starting also refuses lists.
// A user may have rights to only one of HyperShift and Cluster API.
func (r *reader) unreadKinds(seen *explainrun.Observation) (notes []string, err error) {
	r.clusterAPI = r.clusterAPI || len(seen.Whole)+len(seen.Partly) > 0
	for _, p := range seen.Pools {
		hosted := p.Object.GroupKind() == nodepool.NodePoolKind
		r.hyperShift, r.clusterAPI = r.hyperShift || hosted, r.clusterAPI || !hosted
	}
	for _, p := range seen.Snapshot.Problems() {
		var needed bool
		switch {
		case p.Kind == nodepool.NodePoolKind, p.Kind == nodepool.HostedClusterKind:
			needed = r.hyperShift || !r.clusterAPI
		case ownsMachines(p.Kind):
			needed = r.clusterAPI || !r.hyperShift
		default:
			continue
		}
		if needed {
			return nil, fmt.Errorf("%s: %s", p.Message, p.How)
		}
		if seen.Open {
			notes = append(notes, p.Message+", so they are not waited for")
		}
	}
	return notes, nil
}

func ownsMachines(kind model.GroupKind) bool {
	switch kind {
	case pools.ClusterKind, pools.MachineDeploymentKind, pools.MachinePoolKind:
		return true
	}
	return kind.Group == pools.KubeadmPlaneKind.Group
}

// fetch reads single objects. What is refused is a problem of the result.
func (r *reader) fetch(ctx context.Context, refs []model.Reference, versions map[model.GroupKind]string) (*model.Snapshot, error) {
	r.cluster.Versions = versions
	found, err := r.cluster.FollowAll(ctx, refs, source.TemplateEvidence)
	if err != nil {
		return nil, err
	}
	return found.Snapshot(), nil
}
