package explainrun

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolname"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
)

// findNodeInMachinePools finds a Node that has no Machine, because most providers create none for a MachinePool.
func (f partFinder) findNodeInMachinePools(node poolname.Part, withMachines []namedPart) []namedPart {
	var found []namedPart
	for _, p := range f.pools.clusterAPIPools {
		hasMachine := slices.ContainsFunc(withMachines, func(other namedPart) bool { return other.pool == p.Object })
		if !hasMachine && node.Matches(p.Object) && f.matchesNamespace(node, p.Object.Namespace, nil) {
			found = append(found, namedPart{Part: node, pool: p.Object})
		}
	}
	return found
}

// cluster returns the Cluster or HostedCluster of a Node.
func (p namedPart) cluster() (namespace, name string) {
	// The pool comes first, since the Machines of a NodePool name an internal Cluster. A control plane names none.
	o := p.pool
	if o == nil || !o.Find("spec", "clusterName").Exists() {
		o = cmp.Or(p.object, p.pool)
	}
	return o.Namespace, o.Find("spec", "clusterName").Text()
}

// checkNodesAreUnique fails if several clusters have a Node of the given name. Names such as ip-10-0-4-7 or
// worker-0 repeat, and the pool of another cluster would be a wrong answer to an alert.
func checkNodesAreUnique(parts []namedPart) error {
	nodes := lists.Filter(parts, func(p namedPart) bool { return p.Kind == poolname.Node })
	for _, same := range lists.GroupBy(nodes, func(p namedPart) string { return p.Namespace + "/" + p.Name }) {
		clusters := lists.SortedUnique(lists.Map(same, func(p namedPart) string {
			namespace, name := p.cluster()
			return namespace + "/" + name
		}))
		if len(clusters) > 1 {
			return fmt.Errorf("%d clusters have a Node %q: %s; choose one, as in %s", len(clusters), same[0].Name, strings.Join(clusters, ", "), shell.Command("--cluster %s", clusters[0]))
		}
	}
	return nil
}
