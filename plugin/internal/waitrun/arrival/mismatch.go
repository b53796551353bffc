package arrival

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/waitrun/propagation"
)

const chooseClusterAdvice = "check --context and --namespace; with several management clusters, name the folder of one with --filename"

// verifyCluster fails if the first poll suggests that the kubeconfig points at the wrong management cluster.
// There, a pool that the commit deletes is absent from the start, and wait would report success at once.
//
// live has the live pools that match each pool of the commit. A pool's Definition is its own object, or the
// Cluster whose topology lists it. It can also be a ConfigMap, which stands for all NodePools that use it.
//
// Absent pools that are not expected to appear are marked as notAwaited, so that they do not hold up the wait.
func (p *poll) verifyCluster(ctx context.Context, live map[*Pool][]propagation.Pool) error {
	var deletedWithCluster []*Pool
	for _, pool := range p.follower.plan.Pools {
		switch {
		case len(live[pool]) > 0, pool.Effect == Created, p.find(pool.Definition) != nil:
			// The pool exists, or is expected to be absent.
		case pool.ofEarlierCommit: // the awaited commit does not concern it, so its absence proves nothing
			p.follower.notAwaited[pool] = true
		case pool.Effect != Deleted:
			if err := p.verifyAbsent(ctx, pool); err != nil {
				return err
			}
		case p.find(pool.Cluster) != nil: // its Cluster is here, so the pool is already gone
		case !pool.clusterDeleted:
			return wrongClusterError("the change deletes %s but keeps its Cluster, and neither exists here, so this may be the wrong cluster", pool)
		case pool.Definition.Namespace == "default": // every cluster has this namespace
			return wrongClusterError("the change deletes %s with its cluster, and nothing shows that they were ever here, so this may be the wrong cluster", pool)
		default:
			deletedWithCluster = append(deletedWithCluster, pool)
		}
	}
	return p.verifyNamespaces(ctx, deletedWithCluster)
}

// verifyAbsent handles a pool that the commit only edits, and that should therefore exist, but does not. The
// innocent explanation is that the earlier commit which adds the pool is not applied yet, or was refused.
func (p *poll) verifyAbsent(ctx context.Context, pool *Pool) error {
	hasCluster := p.find(pool.Cluster) != nil
	historyIncomplete := p.follower.history.Truncated || p.follower.history.Shallow
	if hasCluster && historyIncomplete {
		return nil // the commit that adds the pool may be among the missing ones
	}

	commit, addedInHistory, err := p.follower.commitBeforeCreation(ctx, pool.Definition)
	// Later polls do not read a ConfigMap that has no field to compare, so waiting for it would never end.
	isUnpolledConfigMap := pool.standsForConfigMapUsers() && pool.arrivalUnobservable
	switch {
	case errors.Is(err, ErrOutOfTime):
		return nil // the pool is reported as absent
	case err != nil:
		return err
	case addedInHistory && hasCluster:
		return nil
	case isUnpolledConfigMap: // fail below
	case addedInHistory:
		p.note("%s does not exist yet, perhaps because the cluster is still at commit %s; if this is the wrong cluster, %s", displayName(pool.Definition), shortID(commit), chooseClusterAdvice)
		return nil
	case pool.hasOnlyRefusedEdits(): // no API server accepts them, so there is nothing to wait for in any cluster
		p.follower.notAwaited[pool] = true
		return nil
	}
	return wrongClusterError("%s is not in this cluster, although its manifest existed before the change", displayName(pool.Definition))
}

// commitBeforeCreation finds the latest earlier commit that has no manifest of an object.
func (f *Follower) commitBeforeCreation(ctx context.Context, ref model.Reference) (_ Commit, found bool, err error) {
	commit, found, err := f.firstCommitWithout(ctx, f.history.Earlier, ref)
	if found || err != nil {
		return commit, found, err
	}
	beforeAnyManifest := f.history.BeforeInput
	return beforeAnyManifest, beforeAnyManifest.ID != "", nil
}

// verifyNamespaces fails unless the namespace of each pool exists. That is the only remaining trace of
// a pool that was deleted with its Cluster.
func (p *poll) verifyNamespaces(ctx context.Context, pools []*Pool) error {
	namespaceOf := func(pool *Pool) model.Reference {
		return model.Reference{GroupKind: manifest.Namespace, Name: pool.Definition.Namespace}
	}
	namespaces, err := p.input.Fetch(ctx, lists.Distinct(lists.Map(pools, namespaceOf)), nil)
	if err != nil {
		return err
	}

	for _, pool := range pools {
		name := pool.Definition.Namespace
		if _, exists := namespaces.Get(manifest.Namespace, "", name); exists {
			continue
		}
		if slices.ContainsFunc(p.input.Snapshot.All(), func(o *model.Object) bool { return o.Namespace == name }) {
			continue
		}
		if len(namespaces.Problems()) > 0 {
			return MismatchError{fmt.Sprintf("%s is not in this cluster, and namespace %s cannot be read to tell whether the pool ever existed here: grant the role in gitops/rbac/wait.yaml", pool, name)}
		}
		return wrongClusterError("the change deletes %s, but neither its cluster nor namespace %s is here, so this may be the wrong cluster", pool, name)
	}
	return nil
}

func wrongClusterError(format string, args ...any) error {
	return MismatchError{fmt.Sprintf(format, args...) + ": " + chooseClusterAdvice}
}
