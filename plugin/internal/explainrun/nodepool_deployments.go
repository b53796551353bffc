package explainrun

import (
	"context"
	"fmt"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolname"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// namedDeployments returns the MachineDeployments that md/NAME matches and that belong to a NodePool.
// Such a name selects the NodePool, which is in another namespace.
func namedDeployments(s *model.Snapshot, namespace string, n poolname.Ref) []*model.Object {
	if n.Kind != "machinedeployment" || n.Name == "" {
		return nil
	}
	return lists.Filter(s.List(nodepool.MachineDeploymentKind, namespace), func(o *model.Object) bool {
		_, hosted := nodepool.Owner(o)
		return hosted && n.Selects(poolname.Of(o, ""))
	})
}

// ownersOfNamedDeployments maps each NodePool, as NAMESPACE/NAME, to the argument that names its
// MachineDeployment.
func ownersOfNamedDeployments(s *model.Snapshot, sel selection) map[string]poolname.Ref {
	out := map[string]poolname.Ref{}
	for _, n := range sel.names {
		for _, o := range namedDeployments(s, sel.namespace, n) {
			owner, _ := nodepool.Owner(o)
			out[owner] = n
		}
	}
	return out
}

func missingNodePoolMessage(owned *model.Object) string {
	owner, _ := nodepool.Owner(owned)
	namespace, _, _ := strings.Cut(owner, "/")
	return fmt.Sprintf("%s %s/%s belongs to NodePool %s, which is not in the input: add it with kubectl get nodepools,hostedclusters -n %s -o yaml",
		owned.Kind, owned.Namespace, owned.Name, owner, namespace)
}

// addOwningNodePools reads the pools again with the NodePool's namespace, if a missing name is its
// MachineDeployment.
func (v *view) addOwningNodePools(ctx context.Context, c *source.Cluster) error {
	namespaces, err := v.ownerNamespaces(ctx, c)
	if err != nil || namespaces == nil {
		return err
	}
	s, err := live.Pools(ctx, c, namespaces, nil)
	if err != nil {
		return err
	}
	v.explainSnapshot(s)
	return nil
}

// ownerNamespaces returns the current namespace and those of the NodePools whose MachineDeployment the
// user named, or nil if there are none.
func (v *view) ownerNamespaces(ctx context.Context, c *source.Cluster) ([]string, error) {
	wanted := lists.Filter(v.unmatchedNames, func(n poolname.Ref) bool { return n.Kind == "machinedeployment" })
	if len(wanted) == 0 || v.namespace == "" {
		return nil, nil
	}
	r, err := live.ListKind(ctx, c, nodepool.MachineDeploymentKind, v.namespace)
	if err != nil {
		return nil, err
	}
	namespaces := []string{v.namespace}
	for owner := range ownersOfNamedDeployments(r.Snapshot(), selection{names: wanted, namespace: v.namespace}) {
		namespace, _, _ := strings.Cut(owner, "/")
		namespaces = append(namespaces, namespace)
	}
	if len(namespaces) == 1 {
		return nil, nil
	}
	return lists.SortedUnique(namespaces), nil
}
