package pools

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// PastOfNodePool reads the rollouts of a NodePool from the MachineSets below its
// workload.
func PastOfNodePool(p *nodepool.Pool) Past {
	switch {
	case p.UpgradeType != "Replace" || !p.ManagesMachines:
		return unknownPast("the pool's rollouts: in-place upgrades and platforms without machines keep no history")
	case p.Workload == nil:
		return unknownPast("the pool's rollouts, because the input has no " + p.WorkloadName())
	}

	sets := lists.Map(p.Revisions, func(r *nodepool.Workload) *model.Object { return r.Object })
	machines := lists.Map(p.Machines, func(m *nodepool.Machine) *model.Object { return m.Object })
	out := PastOf(p.Workload.Object, sets, machines)
	if n := len(out.Rollouts); n > 0 && p.Rollout.Active == nodepool.Yes {
		last := &out.Rollouts[n-1]
		last.Running = slices.ContainsFunc(p.Revisions, func(r *nodepool.Workload) bool {
			return r.Reference == p.Workload.Reference && last.Object == r.Object.Kind+"/"+r.Object.Name
		})
	}
	return out
}
