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

// namedWorkloads are the MachineDeployments of NodePools that md/NAME means.
func namedWorkloads(s *model.Snapshot, namespace string, n poolname.Ref) []*model.Object {
	if n.Kind != "machinedeployment" || n.Name == "" {
		return nil
	}
	return lists.Filter(s.List(nodepool.MachineDeploymentKind, namespace), func(o *model.Object) bool {
		_, hosted := nodepool.Owner(o)
		return hosted && n.Selects(poolname.Of(o, ""))
	})
}

// ownersOfWorkloads are the NodePools that the selection names by their MachineDeployments.
func ownersOfWorkloads(s *model.Snapshot, sel selection) map[string]poolname.Ref {
	out := map[string]poolname.Ref{}
	for _, n := range sel.names {
		for _, o := range namedWorkloads(s, sel.namespace, n) {
			owner, _ := nodepool.Owner(o)
			out[owner] = n
		}
	}
	return out
}

func ownerMissing(workload *model.Object) string {
	owner, _ := nodepool.Owner(workload)
	namespace, _, _ := strings.Cut(owner, "/")
	return fmt.Sprintf("%s %s/%s belongs to NodePool %s, which is not in the input: add it with kubectl get nodepools,hostedclusters -n %s -o yaml",
		workload.Kind, workload.Namespace, workload.Name, owner, namespace)
}

// addOwners reads again with the namespace of the NodePool, if a name that is missing is
// that of its MachineDeployment.
func (v *view) addOwners(ctx context.Context, c *source.Cluster) error {
	spaces, err := v.ownerNamespaces(ctx, c)
	if err != nil || spaces == nil {
		return err
	}
	s, err := live.Pools(ctx, c, spaces, nil)
	if err != nil {
		return err
	}
	v.judge(s)
	return nil
}

// ownerNamespaces are those to read for such names, nil if there are none.
func (v *view) ownerNamespaces(ctx context.Context, c *source.Cluster) ([]string, error) {
	wanted := lists.Filter(v.missing, func(n poolname.Ref) bool { return n.Kind == "machinedeployment" })
	if len(wanted) == 0 || v.namespace == "" {
		return nil, nil
	}
	r, err := live.Kind(ctx, c, nodepool.MachineDeploymentKind, v.namespace)
	if err != nil {
		return nil, err
	}
	spaces := []string{v.namespace}
	for owner := range ownersOfWorkloads(r.Snapshot(), selection{names: wanted, namespace: v.namespace}) {
		namespace, _, _ := strings.Cut(owner, "/")
		spaces = append(spaces, namespace)
	}
	if len(spaces) == 1 {
		return nil, nil
	}
	return lists.Set(spaces), nil
}
