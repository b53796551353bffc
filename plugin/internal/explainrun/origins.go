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

// maxOrigins limits the objects that are read one by one.
const maxOrigins = 1000

// addOrigins reads the bootstrap and infrastructure objects from which the selected pools' machines
// were made, and evaluates the pools again. If they are too many, it skips settled pools, whose
// controllers count them as up to date.
func (v *view) addOrigins(ctx context.Context, c *source.Cluster) error {
	wanted := origins(v.clusterPools)
	// sparing is set if an earlier evaluation of this fleet already found too many.
	if len(wanted) > maxOrigins || v.sparing {
		unsettled := slices.DeleteFunc(slices.Clone(v.clusterPools), func(p *pools.Pool) bool { return p.State == pools.Settled })
		reduced := origins(unsettled)
		v.unread = fmt.Sprintf("%d bootstrap and infrastructure objects were skipped to limit the load on the API server", len(wanted)-min(len(reduced), maxOrigins))
		wanted = reduced[:min(len(reduced), maxOrigins)]
	}
	wanted = append(wanted, v.controllerDeployments()...)
	return v.addObjects(ctx, c, wanted)
}

// controllerDeployments returns the Deployments of the selected pools' controllers, whose release
// decides what an upgrade would do.
func (v *view) controllerDeployments() []model.Reference {
	var out []model.Reference
	for gk, r := range pools.Managers() {
		if v.Controllers == "" && slices.ContainsFunc(v.clusterPools, func(p *pools.Pool) bool { return p.Object.GroupKind() == gk }) {
			out = append(out, r)
		}
	}
	return out
}

// origins returns the distinct objects from which the pools' machines were made.
func origins(list []*pools.Pool) []model.Reference {
	return lists.Distinct(lists.FlatMap(list, (*pools.Pool).Origins))
}
