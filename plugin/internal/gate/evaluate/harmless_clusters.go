package evaluate

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Some objects of other node managers describe a whole cluster, and most of their fields concern no node. A new update
// channel in a ClusterVersion starts nothing, but a new desiredUpdate restarts every node.

// clusterKind lists the fields of such a kind that reach nodes.
type clusterKind struct {
	groupPrefix, kind string
	nodeFields        []pattern
}

var clusterKinds = []clusterKind{
	{groupPrefix: kinds.ClusterVersion.Group, kind: kinds.ClusterVersion.Kind, nodeFields: patterns("spec.desiredUpdate")},
	{
		groupPrefix: "containerservice.azure.", kind: "KubernetesCluster",
		nodeFields: patternsBelow("spec.forProvider.", []string{"kubernetesVersion", "defaultNodePool"}),
	},
	{
		groupPrefix: "container.gcp.", kind: "Cluster",
		nodeFields: patternsBelow("spec.forProvider.", []string{
			"minMasterVersion", "nodeVersion", "nodeConfig", "nodeLocations", "nodePool", "initialNodeCount", "removeDefaultNodePool",
		}),
	},
}

// isOutsideNodeFields reports whether an edit of such an object leaves its nodes alone.
func (c *objectChange) isOutsideNodeFields(f field) bool {
	cluster, isCluster := lists.Find(clusterKinds, func(k clusterKind) bool {
		return k.kind == c.new.Kind && strings.HasPrefix(c.new.Group(), k.groupPrefix)
	})
	if !isCluster {
		return false
	}
	// The edit may add or remove a whole section above one of the fields.
	return !slices.ContainsFunc(cluster.nodeFields, func(p pattern) bool {
		overlaps := f.within([]pattern{p[:min(len(p), len(f.path))]})
		return overlaps && (c.old.Find(p...).Exists() || c.new.Find(p...).Exists())
	})
}

// requestsNoUpgrade is true for a ClusterVersion that is removed, or has no desiredUpdate. The cluster then keeps its
// version. o is nil if the change removes the object.
func requestsNoUpgrade(gk model.GroupKind, o *model.Object) bool {
	return gk == kinds.ClusterVersion && (o == nil || !kinds.ActsOnExistingNodes(o))
}
