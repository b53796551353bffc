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
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/synced"
)

// syncGracePeriod is how long to wait if the status of Flux or Argo CD cannot show that a commit is
// applied.
const syncGracePeriod = 30 * time.Second

const useFilenameAdvice = "to wait for the changed fields instead of the commit, run wait -f PATH --base-ref REF"

// revisionTracker follows whether Flux or Argo CD has applied the commit of --revision.
type revisionTracker struct {
	synced.Follower
	state      synced.State
	stateSince time.Time
	// confirming is true after one poll has found the commit applied. A second must agree, because a
	// poll's lists are read at different times.
	confirming bool
}

// newRevisionTracker tracks a commit. If the local clone has it, later commits that contain it count
// too.
func newRevisionTracker(ctx context.Context, commit synced.Commit) *revisionTracker {
	r := &revisionTracker{Follower: synced.Follower{Commit: commit}}
	clone := git.Repository{}
	awaited := clone.Commit(ctx, string(commit))
	if awaited == "" {
		return r
	}
	shallow := clone.Shallow(ctx)
	known := map[string]synced.Relation{}
	r.Relate = func(id string) synced.Relation {
		if _, asked := known[id]; !asked {
			known[id] = relateCommits(ctx, clone, awaited, id)
		}
		if known[id] == synced.Unfetched && shallow {
			return synced.UnknownRelation // The commit may be older than the shallow history.
		}
		return known[id]
	}
	return r
}

// relateCommits reports whether the commit id contains the awaited commit.
func relateCommits(ctx context.Context, clone git.Repository, awaited, id string) synced.Relation {
	if clone.Commit(ctx, id) == "" {
		return synced.Unfetched
	}
	if _, err := git.Run(ctx, clone.Dir, "merge-base", "--is-ancestor", awaited, id); err != nil {
		return synced.Lacks
	}
	return synced.Contains
}

// syncStatus says whether the commit of --revision is applied. The zero value means that it provably is.
type syncStatus struct {
	// whyUnsynced is set while the commit is still waited for.
	whyUnsynced string
	// caveat is set if the commit is only assumed to be applied.
	caveat string
}

// readSyncStatus finds out whether the commit is applied to the pools, and to the objects that they use.
//
// The status of Flux and Argo CD cannot always tell. If the pools come from another branch, it may never
// show the commit. If they depend on substituteFrom, an update may follow although it shows the commit.
// After syncGracePeriod, the first case is an error, and the second counts as applied, with a caveat.
func (r *poller) readSyncStatus(ctx context.Context, now time.Time, observed *explainrun.Observation, usedObjects []*model.Object) (syncStatus, error) {
	answer, err := r.checkCommit(ctx, now, observed, usedObjects)
	if err != nil {
		return syncStatus{}, err
	}
	if r.revision.state != answer.State {
		r.revision.state = answer.State
		r.revision.stateSince = now
	}

	reason := observed.Redact(answer.Reason)
	unproven := "cannot prove that the commit has arrived: " + reason + "; " + useFilenameAdvice
	switch {
	case answer.State == synced.Applied:
		return syncStatus{}, nil
	case answer.State == synced.Pending:
		return syncStatus{whyUnsynced: reason}, nil
	case now.Sub(r.revision.stateSince) < syncGracePeriod:
		return syncStatus{whyUnsynced: unproven}, nil
	case answer.State == synced.Unprovable:
		return syncStatus{}, permanentError{fmt.Errorf("--revision: %s", unproven)}
	default:
		return syncStatus{caveat: fmt.Sprintf("--revision waited for %s, and %s", syncGracePeriod, unproven)}, nil
	}
}

// listGitOpsObjects lists the objects of Flux and Argo CD. Forbidden reads become Problems.
func (r *poller) listGitOpsObjects(ctx context.Context, fluxNamespaces []string) (*model.Snapshot, error) {
	listed, err := live.SyncStatus(ctx, r.cluster, fluxNamespaces)
	if err != nil {
		return nil, err
	}
	return listed.Snapshot(), nil
}

// checkCommit asks the Flux or Argo CD objects that deliver the pools whether they applied the commit.
func (r *poller) checkCommit(ctx context.Context, now time.Time, observed *explainrun.Observation, usedObjects []*model.Object) (synced.Answer, error) {
	in := synced.Input{Now: now}
	pools := lists.Map(observed.Pools, func(p explainrun.Observed) *model.Object { return p.Object })
	selectedClusters := observed.FullySelected
	in.Objects = slices.Concat(pools, selectedClusters, usedObjects)
	switch {
	case !r.selectionMatched:
		in.Scope = synced.WantedPoolMissing // Any Flux or Argo CD object may deliver the missing pool.
	case observed.OpenEnded, r.observer.SelectsClusters():
		in.Scope = synced.MorePoolsMayAppear // A namespace, label or Cluster would select a new pool too.
	}

	fluxNamespaces := lists.SortedUnique(synced.Namespaces(in.Objects))
	gitOpsObjects, err := r.listGitOpsObjects(ctx, fluxNamespaces)
	if err != nil {
		return synced.Answer{}, err
	}
	valuesConfigMaps, err := r.fetch(ctx, synced.ConfigMaps(gitOpsObjects, in.Objects), nil)
	if err != nil {
		return synced.Answer{}, err
	}
	in.Snapshot = gitOpsObjects.With(valuesConfigMaps.All()...)
	answer, err := r.revision.Check(in)

	for _, p := range gitOpsObjects.Problems() {
		// A forbidden list may be why Check failed. And if some Flux objects are unreadable, the others
		// could report the commit too early.
		mayHideFluxObjects := len(fluxNamespaces) > 0 && strings.HasSuffix(p.Kind.Group, ".fluxcd.io")
		if !synced.IsOptionalKind(p.Kind) && (err != nil || mayHideFluxObjects) {
			return answer, fmt.Errorf("--revision: %s: grant the role in gitops/rbac/wait.yaml", p.Message)
		}
	}

	switch {
	case err == nil:
		return answer, nil
	case !r.selectionMatched:
		return answer, permanentError{observed.NotFound}
	}
	return answer, permanentError{fmt.Errorf("--revision: %w; %s", err, useFilenameAdvice)}
}
