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

const chooseCluster = "check --context and --namespace; with several management clusters, name the folder of one with --filename"

// verifyCluster looks for signs that the change is for another management cluster, in which
// every deletion would look done.
func (p *pass) verifyCluster(ctx context.Context, live map[*Pool][]propagation.Pool) error {
	var withCluster []*Pool
	for _, pool := range p.plan.Pools {
		switch {
		case len(live[pool]) > 0, pool.Fate == Created, p.find(pool.Definition) != nil:
		case pool.ofEarlierCommit: // it says nothing about the cluster that this change is for
			p.dropped[pool] = true
		case pool.Fate != Deleted:
			if err := p.verifyAbsent(ctx, pool); err != nil {
				return err
			}
		case p.find(pool.Cluster) != nil:
		case !pool.clusterDeleted:
			return mismatch("the change deletes %s and not its cluster, but neither is here, so this may be the wrong cluster", pool)
		case pool.Definition.Namespace == "default": // every cluster has that
			return mismatch("the change deletes %s with its cluster, and nothing shows that they were ever here, so this may be the wrong cluster", pool)
		default:
			withCluster = append(withCluster, pool)
		}
	}
	return p.verifyNamespaces(ctx, withCluster)
}

// verifyAbsent is for a changed pool that does not exist. The commit that adds it may not be
// applied yet, or was refused, however long ago that was.
func (p *pass) verifyAbsent(ctx context.Context, pool *Pool) error {
	hasCluster := p.find(pool.Cluster) != nil
	if hasCluster && (p.history.Truncated || p.history.Shallow) {
		return nil
	}

	commit, recent, err := p.firstWithout(ctx, p.history.Earlier, pool.Definition)
	if !recent && p.history.Empty.ID != "" {
		commit = p.history.Empty
		recent = true
	}

	switch {
	case errors.Is(err, ErrOutOfTime):
		return nil // the pool is reported as absent
	case err != nil:
		return err
	case recent && hasCluster:
		return nil
	case pool.isNodeConfig() && pool.hidden: // only the first reading looks for it
	case recent:
		p.note("%s is not in this cluster yet, which may still be at commit %s; if this is the wrong cluster, %s", title(pool.Definition), short(commit), chooseCluster)
		return nil
	case pool.hasOnlyRefusedEdits():
		p.dropped[pool] = true
		return nil
	}
	return mismatch("%s is not in this cluster, although it is older than the change", title(pool.Definition))
}

// hasOnlyRefusedEdits reports whether nothing is expected to reach a pool in any cluster.
func (p *Pool) hasOnlyRefusedEdits() bool {
	accepted := func(e *edit) bool { return !e.refused }
	return p.Fate == Freed && len(p.edits) > 0 && !slices.ContainsFunc(p.edits, accepted)
}

// verifyNamespaces is for pools that are gone with their Cluster, and leave only their namespace.
func (p *pass) verifyNamespaces(ctx context.Context, pools []*Pool) error {
	namespaceOf := func(pool *Pool) model.Reference {
		return model.Reference{GroupKind: manifest.Namespace, Name: pool.Definition.Namespace}
	}
	namespaces, err := p.Fetch(ctx, lists.Distinct(lists.Map(pools, namespaceOf)), nil)
	if err != nil {
		return err
	}

	for _, pool := range pools {
		name := pool.Definition.Namespace
		if _, exists := namespaces.Get(manifest.Namespace, "", name); exists {
			continue
		}
		if slices.ContainsFunc(p.Snapshot.All(), func(o *model.Object) bool { return o.Namespace == name }) {
			continue
		}
		if len(namespaces.Problems()) > 0 {
			return MismatchError{fmt.Sprintf("%s is not in this cluster, and namespace %s cannot be read to tell whether it ever was: grant the role in gitops/rbac/wait.yaml", pool, name)}
		}
		return mismatch("the change deletes %s, but neither its cluster nor namespace %s is here, so this may be the wrong cluster", pool, name)
	}
	return nil
}

func mismatch(format string, args ...any) error {
	return MismatchError{fmt.Sprintf(format, args...) + ": " + chooseCluster}
}
