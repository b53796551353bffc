package evaluate

import (
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// approvalOfUnseenControlPlane is for a preflight that cannot read the control plane of a deleted Cluster.
// CI could, and so asked for the approval of the control plane instead of the Cluster's.
func (a approver) approvalOfUnseenControlPlane(cluster rollout.Rollout) gate.Approval {
	old := a.removedObject(verdict.ClusterOf(&cluster))
	if !a.matcher.Live || old == nil || !verdict.IsClusterWithoutMachines(cluster) {
		return gate.Approval{}
	}
	ref := old.Get("spec", "controlPlaneRef")
	kind := model.RefKind(ref)
	if kind.Group == "" {
		return gate.Approval{}
	}
	controlPlane := cluster
	controlPlane.Group, controlPlane.Kind, controlPlane.Name = kind.Group, kind.Kind, ref.Get("name").Text()
	return a.matcher.Pool(controlPlane)
}

// indexByCluster returns a function that lists the pools in the cluster of a verdict. Few changes need the
// index, so it is built on the first call.
func indexByCluster(verdicts []rollout.Rollout) func(rollout.Rollout) []rollout.Rollout {
	index := sync.OnceValue(func() map[model.Reference][]rollout.Rollout {
		pools := map[model.Reference][]rollout.Rollout{}
		for _, r := range verdicts {
			if cluster := verdict.ClusterOf(&r); !r.IsCluster() {
				pools[cluster] = append(pools[cluster], r)
			}
		}
		return pools
	})
	return func(r rollout.Rollout) []rollout.Rollout { return index()[verdict.ClusterOf(&r)] }
}

// indexByReference returns a function that finds one of the objects, or returns nil.
func indexByReference(objects []*model.Object) func(model.Reference) *model.Object {
	index := make(map[model.Reference]*model.Object, len(objects))
	for _, o := range objects {
		index[o.Reference()] = o
	}
	return func(ref model.Reference) *model.Object { return index[ref] }
}
