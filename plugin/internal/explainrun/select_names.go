package explainrun

import (
	"maps"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolname"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// matchPools applies the command line to the pools. A pool is selected if it passes the filters (such as
// -n and -l) and, if there are names, has one of them. It also returns the names that select no pool.
//
// namedByDeployment has the NodePools, as NAMESPACE/NAME, whose MachineDeployment the user has named.
func matchPools(q query, names []poolname.Ref, all poolSet, namedByDeployment map[string]poolname.Ref) (isSelected map[*model.Object]bool, unmatched []poolname.Ref) {
	m := poolMatcher{query: q, names: names, selectedPools: map[*model.Object]bool{}, matchedNames: map[poolname.Ref]bool{}}
	for _, o := range all.nodePools {
		if n, named := namedByDeployment[o.Namespace+"/"+o.Name]; named {
			// The filters do not apply, because -n is the namespace of the MachineDeployment.
			m.selectByName(o, n)
		} else {
			m.match(o, hostedClusterOf(o))
		}
	}
	if q.hostedCluster == "" { // A HostedCluster selects only NodePools.
		for _, p := range all.clusterAPIPools {
			m.match(p.Object, p.Cluster)
		}
	}

	// A kind without a name, such as "nodepools", is allowed to match nothing.
	unmatched = lists.Filter(lists.Distinct(names), func(n poolname.Ref) bool { return !m.matchedNames[n] && n.Name != "" })
	return m.selectedPools, unmatched
}

type poolMatcher struct {
	query query
	names []poolname.Ref

	selectedPools map[*model.Object]bool
	matchedNames  map[poolname.Ref]bool
}

func (m *poolMatcher) match(pool *model.Object, cluster string) {
	if !m.query.passesFilters(pool, cluster) {
		return
	}
	m.selectedPools[pool] = len(m.names) == 0
	for _, n := range m.names {
		if n.Selects(poolname.Of(pool, cluster)) {
			m.selectByName(pool, n)
		}
	}
}

func (m *poolMatcher) selectByName(pool *model.Object, name poolname.Ref) {
	m.selectedPools[pool] = true
	m.matchedNames[name] = true
}

func hostedClusterOf(nodePool *model.Object) string {
	return nodePool.Get("spec", "clusterName").Text()
}

// resolveNames decides what ambiguous arguments mean, from the pools of the selected namespace. For
// example, A/B is NAMESPACE/POOL or CLUSTER/POOL. The name of a NodePool's MachineDeployment stays as it is.
func resolveNames(q query, all []poolname.Pool, namedByDeployment map[string]poolname.Ref) []poolname.Ref {
	out := slices.Clone(q.names)
	if len(q.args) > 0 && isNameNotControlPlaneKind(q.args[0], all) {
		// The arguments were parsed as KIND NAME..., but all of them are names.
		out = lists.Map(q.args, poolname.ParseName)
	}

	inNamespace := lists.Filter(all, func(p poolname.Pool) bool { return q.namespace == "" || p.Namespace == q.namespace })
	deploymentNames := slices.Collect(maps.Values(namedByDeployment))
	for i, n := range out {
		if !slices.Contains(deploymentNames, n) {
			out[i], _ = n.Resolve(inNamespace)
		}
	}
	return out
}

// isNameNotControlPlaneKind reports whether a word such as "shopcontrolplane" only looks like a kind.
func isNameNotControlPlaneKind(word string, all []poolname.Pool) bool {
	kind, _ := poolname.ParseKind(word)
	return poolname.IsControlPlaneKind(kind) &&
		slices.ContainsFunc(all, func(p poolname.Pool) bool { return p.Name == word }) &&
		!slices.ContainsFunc(all, func(p poolname.Pool) bool { return strings.EqualFold(p.Kind, kind) })
}

func describePools(all poolSet) []poolname.Pool {
	out := lists.Map(all.nodePools, func(o *model.Object) poolname.Pool { return poolname.Of(o, hostedClusterOf(o)) })
	for _, p := range all.clusterAPIPools {
		out = append(out, poolname.Of(p.Object, p.Cluster))
	}
	return out
}

// namedDeployments returns the MachineDeployments that md/NAME matches and that belong to a NodePool.
// Such a name selects the NodePool, which is in another namespace.
func namedDeployments(s *model.Snapshot, namespace string, n poolname.Ref) []*model.Object {
	if n.Kind != "machinedeployment" || n.Name == "" {
		return nil
	}
	return lists.Filter(s.List(model.MachineDeploymentKind, namespace), func(o *model.Object) bool {
		_, hosted := nodepool.Owner(o)
		return hosted && n.Selects(poolname.Of(o, ""))
	})
}

// ownersOfNamedDeployments maps each NodePool, as NAMESPACE/NAME, to the argument that names its
// MachineDeployment.
func ownersOfNamedDeployments(s *model.Snapshot, namespace string, names []poolname.Ref) map[string]poolname.Ref {
	out := map[string]poolname.Ref{}
	for _, n := range names {
		for _, o := range namedDeployments(s, namespace, n) {
			owner, _ := nodepool.Owner(o)
			out[owner] = n
		}
	}
	return out
}
