package explainrun

import (
	"context"
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// maxOriginReads limits the objects that are read one by one.
const maxOriginReads = 1000

// addMachineObjects reads the origins of the selected pools' machines (their bootstrap and infrastructure
// objects), and explains the pools again. If there are too many, it skips settled pools, whose
// controllers count them as up to date.
func (v *view) addMachineObjects(ctx context.Context, c *source.Cluster) error {
	wanted := origins(v.clusterAPIPools)
	if len(wanted) > maxOriginReads || v.skipMachineObjectsOfSettledPools {
		unsettled := slices.DeleteFunc(slices.Clone(v.clusterAPIPools), func(p *pools.Pool) bool { return p.State == pools.Settled })
		reduced := origins(unsettled)
		v.skippedMachineObjectsNote = fmt.Sprintf("%d bootstrap and infrastructure objects were skipped to limit the load on the API server", len(wanted)-min(len(reduced), maxOriginReads))
		wanted = reduced[:min(len(reduced), maxOriginReads)]
	}
	wanted = append(wanted, v.controllerDeployments()...)
	return v.addObjects(ctx, c, wanted)
}

// controllerDeployments returns the Deployments of the selected pools' controllers, whose release
// decides what an upgrade would do.
func (v *view) controllerDeployments() []model.Reference {
	var out []model.Reference
	for gk, r := range pools.Managers() {
		if v.Controllers == "" && slices.ContainsFunc(v.clusterAPIPools, func(p *pools.Pool) bool { return p.Object.GroupKind() == gk }) {
			out = append(out, r)
		}
	}
	return out
}

// origins returns the distinct objects from which the pools' machines were made.
func origins(list []*pools.Pool) []model.Reference {
	return lists.Distinct(lists.FlatMap(list, (*pools.Pool).Origins))
}
