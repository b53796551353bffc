package evaluate

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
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
	for _, o := range append(rollout.Removed(mgmt.Desired, mgmt.Base), mgmt.Base.List(model.NodePoolKind, "")...) {
		if _, generated := nodepool.Owner(o); generated {
			continue // HyperShift makes it from a NodePool, so no input has it
		}
		if isMissingManifest(o, mgmt) {
			out = append(out, o)
		}
	}
	return out
}

// otherOwnersOnlyInBase lists the objects that only the base has, and whose deletion may delete or restart nodes
// although they are no pools: HostedClusters, and the objects of node managers such as Karpenter or Hive.
func otherOwnersOnlyInBase(mgmt management.Cluster) []*model.Object {
	if mgmt.Change.Live {
		return nil
	}
	return lists.Filter(mgmt.Base.All(), func(o *model.Object) bool {
		ownsNodes := o.GroupKind() == manifest.HostedCluster || kinds.RoleOf(o.GroupKind()) == kinds.NodeManager
		return ownsNodes && isMissingManifest(o, mgmt)
	})
}

func isMissingManifest(o *model.Object, mgmt management.Cluster) bool {
	return mgmt.ShouldReport(o) && !ownership.IsFromCluster(o) && mgmt.Desired.Find(o.Reference()) == nil
}

// onlyInBaseFindings fails a gate for each of those objects, unless it is known to stay.
func onlyInBaseFindings(missing []*model.Object, options Options) []model.Finding {
	return lists.Map(missing, func(o *model.Object) model.Finding {
		// An object with a status comes from a shortened dump, which also has what controllers and other teams create.
		if options.KeepsMissingPools || management.CameFromAPIServer(o) {
			return delivery.KeptInBase(o)
		}
		return delivery.OnlyInBase(o)
	})
}
