package explainrun

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolname"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// readCluster lists the pools of a management cluster with their machines. If the user named an object
// whose pool is in another namespace, that namespace is listed too.
func readCluster(ctx context.Context, req *Request, q query, progress *live.Progress) (input, error) {
	c, err := live.Open(req.Config)
	if err != nil {
		return input{}, err
	}
	c.Read = progress.Add

	q.namespace, err = namespaceToRead(req, namesWithNamespaces(ctx, req, q.names))
	if err != nil {
		return input{}, err
	}

	snapshot, shard, err := listPools(ctx, c, q)
	if err != nil {
		return input{}, err
	}
	q.shard = shard

	in := input{snapshot: snapshot, query: q, cluster: c}
	if len(q.names) == 0 {
		return in, nil
	}

	// A trial selection before each step shows which names are still not found.
	in.snapshot, err = withOwningNodePools(ctx, c, selectPools(req, q, in.snapshot).scope)
	if err != nil {
		return input{}, err
	}
	in.snapshot, err = withNamedMachinesAndSecrets(ctx, req, c, selectPools(req, q, in.snapshot).scope)
	return in, err
}

// listPools lists the pools and machines in the query's namespace, or in all. For a shard it lists only
// the namespaces of the shard's clusters, and returns a filter that knows those clusters.
func listPools(ctx context.Context, c *source.Cluster, q query) (*model.Snapshot, *shardFilter, error) {
	var namespaces []string
	if q.namespace != "" {
		namespaces = []string{q.namespace}
	}
	if q.shard == nil {
		snapshot, err := live.Pools(ctx, c, namespaces, nil)
		return snapshot, nil, err
	}

	shard, namespaces, err := readShard(ctx, c, q.shard.Shard, namespaces)
	if err != nil {
		return nil, nil, err
	}
	if len(namespaces) == 0 {
		return model.NewBuilder().Snapshot(), shard, nil
	}
	snapshot, err := live.Pools(ctx, c, namespaces, shard.includes)
	return snapshot, shard, err
}

// withOwningNodePools handles `explain md/workers -n clusters-prod`, where the MachineDeployment belongs
// to a NodePool in the namespace clusters. It lists the pools again with both namespaces. For any other
// name, it returns the objects that sc already has.
func withOwningNodePools(ctx context.Context, c *source.Cluster, sc scope) (*model.Snapshot, error) {
	namespaces, err := namespacesWithOwningNodePools(ctx, c, sc)
	if err != nil || namespaces == nil {
		return sc.snapshot, err
	}
	return live.Pools(ctx, c, namespaces, nil)
}

// namespacesWithOwningNodePools returns the query's namespace and those of the NodePools whose
// MachineDeployment is an unmatched name. It returns nil if there is no such NodePool.
func namespacesWithOwningNodePools(ctx context.Context, c *source.Cluster, sc scope) ([]string, error) {
	namespace := sc.query.namespace
	names := lists.Filter(sc.unmatchedNames, func(n poolname.Ref) bool { return n.Kind == "machinedeployment" })
	if len(names) == 0 || namespace == "" {
		return nil, nil
	}

	deployments, err := live.ListKind(ctx, c, model.MachineDeploymentKind, namespace)
	if err != nil {
		return nil, err
	}
	owners := ownersOfNamedDeployments(deployments.Snapshot(), namespace, names)
	if len(owners) == 0 {
		return nil, nil
	}

	namespaces := []string{namespace}
	for owner := range owners {
		ownerNamespace, _, _ := strings.Cut(owner, "/")
		namespaces = append(namespaces, ownerNamespace)
	}
	return lists.SortedUnique(namespaces), nil
}

// withNamedMachinesAndSecrets handles arguments such as machine/NAME and secret/NAME, each of which is
// explained as a part of its pool. If sc lacks such an object or its pool, it reads all named ones, and
// lists the pools again with their namespaces and those of their NodePools.
func withNamedMachinesAndSecrets(ctx context.Context, req *Request, c *source.Cluster, sc scope) (*model.Snapshot, error) {
	if sc.machinesAndSecrets.allHavePools() {
		return sc.snapshot, nil
	}

	defaultNamespace, err := namespaceToRead(req, nil)
	if err != nil {
		return nil, err
	}

	var objects []*model.Object
	var refusals []model.Problem
	namespaces := []string{sc.query.namespace}
	for _, part := range sc.machinesAndSecrets.names() {
		namespace := cmp.Or(part.Namespace, defaultNamespace)
		named, refused, err := live.ListMatching(ctx, c, kindOfPart(part), namespace, part.Resembles)
		if err != nil {
			return nil, err
		}
		objects = append(objects, named...)
		refusals = append(refusals, refused...)
		namespaces = append(namespaces, namespace)
	}

	for _, o := range objects {
		if owner, hosted := nodepool.Owner(o); hosted {
			namespace, _, _ := strings.Cut(owner, "/")
			namespaces = append(namespaces, namespace)
		}
	}
	namespaces = lists.SortedUnique(namespaces)
	if slices.Contains(namespaces, "") {
		namespaces = nil // All namespaces are listed.
	}

	snapshot, err := live.Pools(ctx, c, namespaces, nil)
	if err != nil {
		return nil, err
	}
	snapshot = snapshot.With(objects...)

	// A refusal is no error by itself, because a NodePool's Secret can be recognized by its name.
	stillMissing := selectPools(req, sc.query, snapshot).scope.machinesAndSecrets.missing
	return snapshot, checkPartsAreReadable(stillMissing, refusals)
}
