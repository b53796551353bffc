package wait

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/gate/propagation"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/gate/synced"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/pool"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/explain"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// reader makes readings of the cluster.
type reader struct {
	observer *explain.Observer
	// cluster is that of the latest observation.
	cluster *source.Cluster
	tracer  propagation.Tracer
	// commit is empty once it is applied.
	commit synced.Commit
	// found is true once the selection has matched. What is missing later was deleted.
	found bool
	// hyperShift and clusterAPI say whose pools were selected in any reading.
	hyperShift, clusterAPI bool
}

// usageError is an error that another attempt does not cure.
type usageError struct{ error }

// next is a reading after the first. A failure to read is part of it, and no error.
func (r *reader) next(ctx context.Context, now time.Time, last *reading) (*reading, error) {
	current, err := r.read(ctx, now)
	if err == nil || errors.As(err, &usageError{}) {
		return current, err
	}
	stale := *last
	stale.at, stale.err = now, err
	return &stale, nil
}

func (r *reader) read(ctx context.Context, now time.Time) (*reading, error) {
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
	if seen.NotFound == nil {
		r.found = true
	}
	if !r.found && r.commit == "" {
		return nil, usageError{seen.NotFound}
	}
	in := propagation.Input{Snapshot: seen.Snapshot, Now: now, Whole: seen.Whole, Partly: seen.Partly, Fetch: r.fetch}
	for _, p := range seen.Pools {
		in.Pools = append(in.Pools, propagation.Pool{Object: p.Object, Cluster: p.Cluster})
	}
	delays, err := r.tracer.Trace(ctx, in)
	if err != nil {
		return nil, err
	}
	out := newReading(now, seen, delays)
	out.notes = append(out.notes, notes...)
	if r.commit == "" {
		return out, nil
	}
	if out.unsynced, err = r.unsynced(ctx, seen, delays.Inputs); err != nil || out.unsynced != "" {
		return out, err
	}
	r.commit = ""
	return r.read(ctx, time.Now()) // the pools were read before the commit was known to be applied
}

func newReading(now time.Time, seen *explain.Observation, delays propagation.Result) *reading {
	out := &reading{at: now, notes: delays.Notes}
	for _, p := range seen.Pools {
		s := status{Status: p.Status}
		s.generation, _ = p.Object.Get("metadata", "generation").Int()
		out.pools = append(out.pools, s.delayed(delays.Pools[p.Object.Reference()], seen.Redact))
	}
	for _, c := range slices.Concat(seen.Whole, seen.Partly) {
		if d, ok := delays.Clusters[c.Reference()]; ok {
			s := status{Status: pool.Status{ID: pool.IDOf(c), Cluster: c.Name}}
			out.clusters = append(out.clusters, s.delayed(d, seen.Redact))
		}
	}
	return out
}

// unreadKinds refuses a reading that can lack a pool or an edit. explain only notes that,
// but here it would look like success. A server that is starting also refuses lists.
// A user may have rights to only one of HyperShift and Cluster API.
func (r *reader) unreadKinds(seen *explain.Observation) (notes []string, err error) {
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

func ownsMachines(kind checks.GroupKind) bool {
	switch kind {
	case pools.ClusterKind, pools.MachineDeploymentKind, pools.MachinePoolKind:
		return true
	}
	return kind.Group == pools.KubeadmPlaneKind.Group
}

// fetch implements propagation.Fetch.
func (r *reader) fetch(ctx context.Context, refs []checks.Reference, versions map[checks.GroupKind]string) ([]*checks.Object, error) {
	r.cluster.Versions = versions
	found, err := r.cluster.FollowAll(ctx, refs, source.TemplateEvidence)
	if err != nil {
		return nil, err
	}
	return found.Snapshot().All(), nil
}

// unsynced asks Flux and Argo CD about the commit. The inputs are what else the pools are made from.
func (r *reader) unsynced(ctx context.Context, seen *explain.Observation, inputs []*checks.Object) (string, error) {
	objects := slices.Concat(lists.Map(seen.Pools, func(p explain.Observed) *checks.Object { return p.Object }), seen.Whole, inputs)
	// A role may be limited to the tools' usual namespaces.
	fluxSpaces := lists.Set(synced.Namespaces(objects))
	byFlux := len(fluxSpaces) > 0
	if !byFlux {
		fluxSpaces = []string{"flux-system"}
	}
	var wanted []source.Listing
	for name, kind := range synced.Kinds() {
		l := source.Listing{Resource: source.Resource{Group: kind.Group, Kind: kind.Kind, Name: name, Optional: true}, Otherwise: fluxSpaces}
		if kind.Kind == "Application" {
			l.Otherwise = []string{"argocd", "openshift-gitops"}
		}
		wanted = append(wanted, l)
	}
	listed, err := r.cluster.List(ctx, wanted)
	if err != nil {
		return "", err
	}
	scope := synced.Found
	switch {
	case !r.found:
		scope = synced.Missing
	case seen.Open:
		scope = synced.Open
	}
	units := listed.Snapshot()
	pending, err := synced.Pending(units, objects, r.commit, scope)
	for _, p := range units.Problems() {
		// Without a part of Flux's objects, the others could report the commit too early.
		partial := byFlux && strings.HasSuffix(p.Kind.Group, ".fluxcd.io")
		if err != nil || partial {
			return "", fmt.Errorf("--revision: %s: grant the role in gitops/rbac/wait.yaml", p.Message)
		}
	}
	switch {
	case err == nil:
		return seen.Redact(pending), nil
	case !r.found:
		return "", usageError{seen.NotFound}
	}
	return "", usageError{fmt.Errorf("--revision: %w: wait for the sync with the GitOps tool, and leave the flag out", err)}
}
