package check

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology/plan"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/document"
)

// countRepeatedReplacements returns the total number of machine replacements if an upgrade through
// several versions replaces some machines more than once. Otherwise it returns 0.
func (d *Check) countRepeatedReplacements(rolling []rollout.Rollout) int {
	upgrades := d.chainedUpgrades()
	total, repeated := 0, false
	for _, r := range rolling {
		if r.Machines == nil {
			continue
		}
		key := topologyPart{namespace: r.Namespace, cluster: r.Cluster, folder: r.Folder}
		if r.Pool != "" {
			key.kind, key.pool = r.Kind, r.Pool
		}
		times := 1
		isTopologyPool := r.Group == "" && r.Kind != document.NodePoolKind
		if isTopologyPool && !r.ByImage { // only these follow the steps of the upgrade plan
			times = max(1, upgrades[key])
		}
		total += times * *r.Machines
		repeated = repeated || times > 1 && *r.Machines > 0
	}
	if !repeated {
		return 0
	}
	return total
}

// topologyPart identifies a pool of a Cluster. With empty kind and pool, it identifies the control
// plane.
type topologyPart struct{ namespace, cluster, folder, kind, pool string }

// chainedUpgrades counts how often each pool is upgraded, in the Clusters whose plan goes through
// several versions.
func (d *Check) chainedUpgrades() map[topologyPart]int {
	out := map[topologyPart]int{}
	for _, c := range d.Clusters {
		steps := lists.Filter(c.Steps(), func(s plan.Step) bool { return !s.Create && s.Target != plan.Delete })
		if !slices.ContainsFunc(steps, func(s plan.Step) bool { return s.To != steps[0].To }) {
			continue
		}
		add := func(kind string, pools ...string) {
			for _, pool := range pools {
				out[topologyPart{c.New.Namespace, c.New.Name, c.Folder, kind, pool}]++
			}
		}
		for _, s := range steps {
			if s.Target == plan.ControlPlane {
				add("", "")
			}
			add(plan.MachineDeployment.String(), slices.Concat(s.MachineDeployments...)...)
			add(plan.MachinePool.String(), slices.Concat(s.MachinePools...)...)
		}
	}
	return out
}
