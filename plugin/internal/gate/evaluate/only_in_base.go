package evaluate

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/ownership"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/delivery"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
)

// onlyInBase lists the pools whose manifests only the base has. The input may be only a part of the
// desired state, so they are assumed to stay.
func onlyInBase(mgmt management.Cluster) []*model.Object {
	if mgmt.Change.Live {
		return nil
	}

	var out []*model.Object
	for _, o := range append(rollout.Removed(mgmt.Desired, mgmt.Base), mgmt.Base.List(manifest.NodePool, "")...) {
		if _, generated := nodepool.Owner(o); generated {
			continue // HyperShift makes it from a NodePool, so no input has it
		}
		if !mgmt.ShouldReport(o) || ownership.IsFromCluster(o) {
			continue
		}
		if mgmt.FindInDesired(o.Reference()) == nil {
			out = append(out, o)
		}
	}
	return out
}

// onlyInBaseFindings fails a gate for each of those pools, unless it is known to stay.
func onlyInBaseFindings(pools []*model.Object, options Options) []model.Finding {
	return lists.Map(pools, func(o *model.Object) model.Finding {
		// A pool with a status comes from a shortened dump, which also has what controllers and other teams create.
		if options.KeepsMissingPools || management.CameFromAPIServer(o) {
			return delivery.KeptInBase(o)
		}
		return delivery.OnlyInBase(o)
	})
}
