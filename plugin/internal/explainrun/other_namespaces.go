package explainrun

import (
	"context"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/cli-runtime/pkg/genericclioptions"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolname"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
)

// This file looks for pools outside the namespace that the user asked for. It only improves hints and
// defaults, so a failed read is ignored.

const maxNamespacesInHint = 5

// namesWithNamespaces decides whether an argument A/B means NAMESPACE/POOL or CLUSTER/POOL, before a
// namespace is read. It searches namespace A, then the context's namespace, then all.
func (o *run) namesWithNamespaces(ctx context.Context, flags *genericclioptions.ConfigFlags) []poolname.Ref {
	names := slices.Clone(o.selection.names)
	ambiguous := lists.Filter(names, mayBeClusterSlashPool)
	if len(ambiguous) == 0 || o.Selection.Namespace != "" {
		return names
	}
	c, err := live.Open(flags)
	if err != nil {
		return names
	}

	searches := [][]string{lists.SortedUnique(lists.Map(ambiguous, func(n poolname.Ref) string { return n.Namespace }))}
	if contextNamespace, _, err := flags.ToRawKubeConfigLoader().Namespace(); err == nil && !o.Selection.AllNamespaces {
		searches = append(searches, []string{contextNamespace})
	}
	for _, namespaces := range append(searches, nil) { // nil means all namespaces
		found, err := live.NamedPools(ctx, c, namespaces)
		if err != nil && !apierrors.IsForbidden(err) {
			break
		}
		for i, n := range names {
			names[i] = o.withNamespace(n, found)
		}
		if !slices.ContainsFunc(names, mayBeClusterSlashPool) {
			break
		}
	}
	return names
}

// mayBeClusterSlashPool reports whether the A in a name A/B could still be a cluster instead of a namespace.
func mayBeClusterSlashPool(n poolname.Ref) bool {
	qualified := n.Namespace != "" && n.Cluster == ""
	return qualified && !n.Exact && !n.NamesCluster()
}

// withNamespace resolves a name, and sets its namespace if all matching pools are in one.
func (o *run) withNamespace(n poolname.Ref, pools []poolname.Pool) poolname.Ref {
	if !mayBeClusterSlashPool(n) {
		return n
	}
	resolved, ok := n.Resolve(pools)
	if !ok {
		return n
	}
	if namespaces := resolved.Namespaces(pools); len(namespaces) == 1 && !o.Selection.AllNamespaces {
		resolved.Namespace = namespaces[0]
	}
	return resolved
}

// searchAllNamespaces lists the pools of all namespaces, if the requested ones were not found.
func (v *view) searchAllNamespaces(ctx context.Context) {
	lacking := len(v.unmatchedNames) > 0 || v.foundNoPoolsAndHasNoNames()
	if !v.isLive() || !lacking || v.shardFilter != nil {
		return
	}

	c, err := live.Open(v.Config)
	if err != nil {
		return
	}
	v.poolsInAllNamespaces, err = live.NamedPools(ctx, c, nil)
	v.searchedAllNamespaces = err == nil
}

func (v *view) foundNoPoolsAndHasNoNames() bool {
	return v.totalPools == 0 && len(v.selection.names) == 0
}

func (v *view) hasNoPools() bool { return v.searchedAllNamespaces && len(v.poolsInAllNamespaces) == 0 }

// otherNamespaces says in which namespaces a missing pool is, or returns "".
func (v *view) otherNamespaces(n poolname.Ref) string {
	namespaces := n.Namespaces(slices.Concat(v.poolsInAllNamespaces, v.inputPools))
	if len(namespaces) == 0 || slices.Contains(namespaces, v.namespace) {
		return ""
	}
	if len(namespaces) == 1 && namespaces[0] == n.Namespace && v.namespace == "" {
		return "" // a filter leaves it out
	}
	return "it is in " + namespaceList(namespaces)
}

// noPoolsHint suggests where to look when a live namespace or cluster has no pools.
func (v *view) noPoolsHint() string {
	namespaces := lists.SortedUnique(lists.Map(v.poolsInAllNamespaces, func(p poolname.Pool) string { return p.Namespace }))
	switch {
	case v.namespace == "" && !v.hasNoPools():
		return ""
	case v.namespace == "":
		return live.ManagementClusterHint
	case len(namespaces) > 0:
		return "there are pools in " + namespaceList(namespaces) + ": choose one with -n, or all with -A"
	case v.searchedAllNamespaces:
		return "no other namespace has any: " + live.ManagementClusterHint
	}
	return "choose another namespace with -n, or all with -A"
}

func namespaceList(namespaces []string) string {
	if len(namespaces) == 1 {
		return "namespace " + namespaces[0]
	}
	return "the namespaces " + lists.JoinAtMost(namespaces, maxNamespacesInHint)
}

// asSentence turns a hint into a sentence with a leading space. The hint may be empty, or a question.
func asSentence(hint string) string {
	if hint == "" {
		return ""
	}
	text := " " + strings.ToUpper(hint[:1]) + hint[1:]
	if strings.HasSuffix(text, "?") {
		return text
	}
	return text + "."
}
