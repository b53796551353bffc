package arrival

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/propagation"
)

const chooseClusterAdvice = "check --context and --namespace; with several management clusters, name the folder of one with --filename"

// verifyCluster fails if the absent pools suggest that the change is for another management cluster, in
// which every deletion would look done.
func (p *poll) verifyCluster(ctx context.Context, live map[*Pool][]propagation.Pool) error {
	var deletedWithCluster []*Pool
	for _, pool := range p.follower.plan.Pools {
		switch {
		case len(live[pool]) > 0, pool.Effect == Created, p.find(pool.Definition) != nil:
			// The pool exists, or is expected to be absent.
		case pool.ofEarlierCommit: // its absence does not show that the cluster is wrong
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

// verifyAbsent fails if a changed pool that does not exist suggests the wrong cluster. It does not if
// an earlier commit lacks the pool, or may: the commit that adds it may be unapplied or refused,
// however old it is.
func (p *poll) verifyAbsent(ctx context.Context, pool *Pool) error {
	hasCluster := p.find(pool.Cluster) != nil
	if hasCluster && (p.follower.history.Truncated || p.follower.history.Shallow) {
		return nil
	}

	commit, addedInHistory, err := p.follower.firstCommitWithout(ctx, p.follower.history.Earlier, pool.Definition)
	if !addedInHistory && p.follower.history.BeforeInput.ID != "" {
		commit = p.follower.history.BeforeInput
		addedInHistory = true
	}

	switch {
	case errors.Is(err, ErrOutOfTime):
		return nil // the pool is reported as absent
	case err != nil:
		return err
	case addedInHistory && hasCluster:
		return nil
	case pool.isNodeConfig() && pool.notComparable: // it cannot be awaited, as only the first poll reads it
	case addedInHistory:
		p.note("%s does not exist yet, perhaps because the cluster is still at commit %s; if this is the wrong cluster, %s", displayName(pool.Definition), shortID(commit), chooseClusterAdvice)
		return nil
	case pool.hasOnlyRefusedEdits():
		p.follower.notAwaited[pool] = true
		return nil
	}
	return wrongClusterError("%s is not in this cluster, although its manifest existed before the change", displayName(pool.Definition))
}

// hasOnlyRefusedEdits reports whether every cluster is expected to refuse all edits of the pool.
func (p *Pool) hasOnlyRefusedEdits() bool {
	accepted := func(e *edit) bool { return !e.refused }
	return p.Effect == Unblocked && len(p.edits) > 0 && !slices.ContainsFunc(p.edits, accepted)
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
