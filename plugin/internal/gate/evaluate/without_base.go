package evaluate

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
)

// problemsWithoutBase keeps a gate without a base from passing input that configures machines but has
// no pool, such as a HostedCluster or a ClusterClass alone. If the input has pools, their unknown
// verdicts already fail the gate.
func problemsWithoutBase(mgmtResults []mgmtResult, machineKinds kinds.Set) []model.Problem {
	for _, evaluated := range mgmtResults {
		if len(evaluated.Pools()) > 0 {
			continue
		}
		for _, o := range evaluated.mgmt.Desired.All() {
			if machineKinds.ShapesMachines(o) || kinds.IsNodeConfig(o) {
				return []model.Problem{{
					Message: "there is no base to compare " + o.Kind + " " + o.Name + " with",
					How:     "set spec.base in the functionConfig",
				}}
			}
		}
	}
	return nil
}
