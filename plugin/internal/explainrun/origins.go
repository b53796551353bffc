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

// maxOrigins bounds how many single objects one answer may cost.
const maxOrigins = 1000

// addOrigins reads, by reference, what the machines of the chosen pools were made
// from, and explains again. Where that would be very many objects, pools at rest are
// left out: their controllers count them as up to date.
func (v *view) addOrigins(ctx context.Context, c *source.Cluster) error {
	wanted := origins(v.clusterPools)
	if len(wanted) > maxOrigins || v.sparing {
		moving := slices.DeleteFunc(slices.Clone(v.clusterPools), func(p *pools.Pool) bool { return p.State == pools.Settled })
		few := origins(moving)
		v.unread = fmt.Sprintf("%d bootstrap and infrastructure objects were skipped to limit the load on the API server", len(wanted)-min(len(few), maxOrigins))
		wanted = few[:min(len(few), maxOrigins)]
	}
	wanted = append(wanted, v.managers()...)
	return v.addObjects(ctx, c, wanted)
}

// managers are the Deployments of the controllers that work on the chosen pools:
// which release runs decides what an upgrade would do.
func (v *view) managers() []model.Reference {
	var out []model.Reference
	for gk, r := range pools.Managers() {
		if v.Controllers == "" && slices.ContainsFunc(v.clusterPools, func(p *pools.Pool) bool { return p.Object.GroupKind() == gk }) {
			out = append(out, r)
		}
	}
	return out
}

// origins are the references of pools, each once.
func origins(list []*pools.Pool) []model.Reference {
	return lists.Distinct(lists.Concat(list, (*pools.Pool).Origins))
}
