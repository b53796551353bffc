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

// This file looks for pools outside of the namespace that the user's words suggest. It is a
// courtesy, so a read that fails leaves things as they are.

// fewNamespaces is how many namespaces a hint lists.
const fewNamespaces = 5

// placedNames tells CLUSTER/POOL from NAMESPACE/POOL, which must be known before a namespace is
// chosen for reading. It tries the word as a namespace, then the context's, then all.
func (o *run) placedNames(ctx context.Context, flags *genericclioptions.ConfigFlags) []poolname.Ref {
	names := slices.Clone(o.selection.names)
	open := lists.Filter(names, mayNameCluster)
	if len(open) == 0 || o.Selection.Namespace != "" {
		return names
	}
	c, err := live.Open(flags)
	if err != nil {
		return names
	}

	searches := [][]string{lists.Set(lists.Map(open, func(n poolname.Ref) string { return n.Namespace }))}
	if own, _, err := flags.ToRawKubeConfigLoader().Namespace(); err == nil && !o.Selection.AllNamespaces {
		searches = append(searches, []string{own})
	}
	for _, among := range append(searches, nil) {
		found, err := live.NamedPools(ctx, c, among)
		if err != nil && !apierrors.IsForbidden(err) {
			break
		}
		for i, n := range names {
			names[i] = o.placed(n, found)
		}
		if !slices.ContainsFunc(names, mayNameCluster) {
			break
		}
	}
	return names
}

func mayNameCluster(n poolname.Ref) bool {
	qualified := n.Namespace != "" && n.Cluster == ""
	return qualified && !n.Exact && !n.NamesCluster()
}

// placed gives a name the namespace of its pools. Clusters of one name in several namespaces take -A or -n.
func (o *run) placed(n poolname.Ref, pools []poolname.Pool) poolname.Ref {
	if !mayNameCluster(n) {
		return n
	}
	resolved, ok := n.Resolve(pools)
	if !ok {
		return n
	}
	if spaces := resolved.Namespaces(pools); len(spaces) == 1 && !o.Selection.AllNamespaces {
		resolved.Namespace = spaces[0]
	}
	return resolved
}

// survey lists the pools of all namespaces, if the reading lacks what the user asked for.
func (v *view) survey(ctx context.Context) {
	lacking := len(v.missing) > 0 || v.isEmpty()
	if !v.live() || !lacking || v.part != nil {
		return
	}

	c, err := live.Open(v.Config)
	if err != nil {
		return
	}
	v.everywhere, err = live.NamedPools(ctx, c, nil)
	v.surveyed = err == nil
}

// isEmpty reports whether a reading without names has no pool.
func (v *view) isEmpty() bool { return v.total == 0 && len(v.selection.names) == 0 }

// hasNoPools reports whether a live cluster is known to have no pool in any namespace.
func (v *view) hasNoPools() bool { return v.surveyed && len(v.everywhere) == 0 }

// otherNamespaces says where a missing pool is, "" if that is not known.
func (v *view) otherNamespaces(n poolname.Ref) string {
	spaces := n.Namespaces(slices.Concat(v.everywhere, v.named))
	if len(spaces) == 0 || slices.Contains(spaces, v.namespace) {
		return ""
	}
	if len(spaces) == 1 && spaces[0] == n.Namespace && v.namespace == "" {
		return "" // a filter leaves it out
	}
	return "it is in " + namespaceList(spaces)
}

// whereElse continues a message about a live namespace, or a cluster, without pools.
func (v *view) whereElse() string {
	spaces := lists.Set(lists.Map(v.everywhere, func(p poolname.Pool) string { return p.Namespace }))
	switch {
	case v.namespace == "" && !v.hasNoPools():
		return ""
	case v.namespace == "":
		return live.IsManagement
	case len(spaces) > 0:
		return "there are pools in " + namespaceList(spaces) + ": choose one with -n, or all with -A"
	case v.surveyed:
		return "no other namespace has any: " + live.IsManagement
	}
	return "choose another namespace with -n, or all with -A"
}

func namespaceList(spaces []string) string {
	if len(spaces) == 1 {
		return "namespace " + spaces[0]
	}
	return "the namespaces " + lists.Few(spaces, fewNamespaces)
}

// sentence makes one of a hint, to follow another. The hint may be empty, or a question.
func sentence(hint string) string {
	if hint == "" {
		return ""
	}
	text := " " + strings.ToUpper(hint[:1]) + hint[1:]
	if strings.HasSuffix(text, "?") {
		return text
	}
	return text + "."
}
