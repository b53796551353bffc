package explainrun

import (
	"context"
	"fmt"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolname"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
)

// namespaceToRead returns the namespace of the cluster to read, or "" for all. In order of precedence, it
// comes from -A, -n, the pools' names, or the kubeconfig's context.
func namespaceToRead(req *Request, names []poolname.Ref) (string, error) {
	if req.Selection.AllNamespaces {
		return "", nil
	}

	if req.Selection.Namespace == "" {
		named := namespacesOf(names)
		if len(named) == 1 {
			return named[0], nil
		}
		if len(named) > 1 {
			return "", nil
		}
	}

	// The loader returns the value of -n, if there is one.
	namespace, _, err := req.Config.ToRawKubeConfigLoader().Namespace()
	if err != nil {
		return "", fmt.Errorf("read the kubeconfig: %w", err)
	}
	return namespace, nil
}

// namespacesOf returns the distinct namespaces of the names, or nil unless all have the form NAMESPACE/NAME.
func namespacesOf(names []poolname.Ref) []string {
	var namespaces []string
	for _, n := range names {
		// clusters/NAME was parsed as KIND/NAME, but "clusters" is also HyperShift's default namespace.
		if n.KindWord == "clusters" && n.Namespace == "" {
			n.Namespace = n.KindWord
		}
		if n.Namespace == "" {
			return nil
		}
		namespaces = append(namespaces, n.Namespace)
	}
	return lists.SortedUnique(namespaces)
}

// namesWithNamespaces decides whether an argument A/B means NAMESPACE/POOL or CLUSTER/POOL, before a
// namespace is read. It searches namespace A, then the context's namespace, then all. The search only
// improves a default, so a failed read is ignored.
func namesWithNamespaces(ctx context.Context, req *Request, parsed []poolname.Ref) []poolname.Ref {
	names := slices.Clone(parsed)
	ambiguous := lists.Filter(names, mayBeClusterSlashPool)
	if len(ambiguous) == 0 || req.Selection.Namespace != "" {
		return names
	}
	c, err := live.Open(req.Config)
	if err != nil {
		return names
	}

	for _, namespaces := range namespacesToSearch(req, ambiguous) {
		found, err := live.NamedPools(ctx, c, namespaces)
		if err != nil && !apierrors.IsForbidden(err) {
			break
		}
		for i, n := range names {
			names[i] = withNamespace(req, n, found)
		}
		if !slices.ContainsFunc(names, mayBeClusterSlashPool) {
			break
		}
	}
	return names
}

// namespacesToSearch returns the namespaces of each search for ambiguous names, in order. The last is
// nil, which means all.
func namespacesToSearch(req *Request, ambiguous []poolname.Ref) [][]string {
	prefixes := lists.Map(ambiguous, func(n poolname.Ref) string { return n.Namespace })
	searches := [][]string{lists.SortedUnique(prefixes)}

	contextNamespace, _, err := req.Config.ToRawKubeConfigLoader().Namespace()
	if err == nil && !req.Selection.AllNamespaces {
		searches = append(searches, []string{contextNamespace})
	}
	return append(searches, nil)
}

// mayBeClusterSlashPool reports whether the A in a name A/B could still be a cluster instead of a namespace.
//
// The parser puts A into Namespace, and Resolve sets Exact once a pool has confirmed one meaning.
func mayBeClusterSlashPool(n poolname.Ref) bool {
	qualified := n.Namespace != "" && n.Cluster == ""
	return qualified && !n.Exact && !n.NamesCluster()
}

// withNamespace resolves a name, and sets its namespace if all matching pools are in one.
func withNamespace(req *Request, n poolname.Ref, pools []poolname.Pool) poolname.Ref {
	if !mayBeClusterSlashPool(n) {
		return n
	}
	resolved, ok := n.Resolve(pools)
	if !ok {
		return n
	}
	if namespaces := resolved.Namespaces(pools); len(namespaces) == 1 && !req.Selection.AllNamespaces {
		resolved.Namespace = namespaces[0]
	}
	return resolved
}
