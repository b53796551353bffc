package wait

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/git"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/explainrun"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/synced"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
)

// syncTime is how long Flux and Argo CD get for what their status does not show yet.
const syncTime = 30 * time.Second

const useFilename = "wait -f PATH --base-ref REF compares the change itself"

// revision is the state of --revision.
type revision struct {
	synced.Follower
	// state has lasted since a time.
	state synced.State
	since time.Time
	// confirming is true after one reading has found the commit applied. Its lists are from
	// different moments, so it can show a parent that has the commit, and a source or a pool from
	// just before.
	confirming bool
}

func newRevision(ctx context.Context, commit synced.Commit) *revision {
	r := &revision{Follower: synced.Follower{Commit: commit}}
	clone := git.Repository{}
	awaited := clone.Commit(ctx, string(commit))
	if awaited == "" {
		return r
	}
	shallow := clone.Shallow(ctx)
	known := map[string]synced.Relation{}
	r.Relate = func(id string) synced.Relation {
		if _, asked := known[id]; !asked {
			known[id] = relate(ctx, clone, awaited, id)
		}
		if known[id] == synced.Unfetched && shallow {
			return synced.Untold // it may be older
		}
		return known[id]
	}
	return r
}

func relate(ctx context.Context, clone git.Repository, awaited, id string) synced.Relation {
	if clone.Commit(ctx, id) == "" {
		return synced.Unfetched
	}
	if _, err := git.Run(ctx, clone.Dir, "merge-base", "--is-ancestor", awaited, id); err != nil {
		return synced.Lacks
	}
	return synced.Contains
}

// awaitRevision sets what a reading still lacks of the commit. The inputs are what else the pools
// are made from. If it lacks nothing, the doubt says what was assumed.
func (r *reader) awaitRevision(ctx context.Context, out *reading, seen *explainrun.Observation, inputs []*model.Object) (doubt string, err error) {
	answer, err := r.askForCommit(ctx, out.at, seen, inputs)
	if err != nil {
		return "", err
	}
	if rev := r.revision; rev.state != answer.State {
		rev.state, rev.since = answer.State, out.at
	}
	reason, lasting := seen.Redact(answer.Reason), out.at.Sub(r.revision.since) >= syncTime
	unproven := "cannot prove that the commit has arrived: " + reason + "; " + useFilename
	switch {
	case answer.State == synced.Applied:
	case answer.State == synced.Pending:
		out.unsynced = reason
	case !lasting:
		out.unsynced = unproven
	case answer.State == synced.Unprovable:
		return "", usageError{fmt.Errorf("--revision: %s", unproven)}
	default:
		return fmt.Sprintf("--revision held for %s, and %s", syncTime, unproven), nil
	}
	return "", nil
}

// units lists the objects of Flux and Argo CD. What is refused is a problem of the result.
func (r *reader) units(ctx context.Context, fluxSpaces []string) (*model.Snapshot, error) {
	listed, err := live.SyncStatus(ctx, r.cluster, fluxSpaces)
	if err != nil {
		return nil, err
	}
	return listed.Snapshot(), nil
}

func (r *reader) askForCommit(ctx context.Context, now time.Time, seen *explainrun.Observation, inputs []*model.Object) (synced.Answer, error) {
	in := synced.Input{Now: now}
	in.Objects = slices.Concat(lists.Map(seen.Pools, func(p explainrun.Observed) *model.Object { return p.Object }), seen.Whole, inputs)
	switch {
	case !r.found:
		in.Scope = synced.Missing
	case seen.Open, r.observer.SelectsClusters():
		in.Scope = synced.Open
	}
	fluxSpaces := lists.Set(synced.Namespaces(in.Objects))
	units, err := r.units(ctx, fluxSpaces)
	if err != nil {
		return synced.Answer{}, err
	}
	values, err := r.fetch(ctx, synced.ConfigMaps(units, in.Objects), nil)
	if err != nil {
		return synced.Answer{}, err
	}
	in.Snapshot = units.With(values.All()...)
	answer, err := r.revision.Check(in)
	for _, p := range units.Problems() {
		// Without a part of Flux's objects, the others could report the commit too early.
		partial := len(fluxSpaces) > 0 && strings.HasSuffix(p.Kind.Group, ".fluxcd.io")
		if !synced.Dispensable(p.Kind) && (err != nil || partial) {
			return answer, fmt.Errorf("--revision: %s: grant the role in gitops/rbac/wait.yaml", p.Message)
		}
	}
	switch {
	case err == nil:
		return answer, nil
	case !r.found:
		return answer, usageError{seen.NotFound}
	}
	return answer, usageError{fmt.Errorf("--revision: %w; %s", err, useFilename)}
}
