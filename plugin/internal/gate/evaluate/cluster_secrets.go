package evaluate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/argocd"
)

// clusterSecretHazard warns of an edit of an Argo CD cluster Secret whose name and server cannot be
// read. Its Applications look unchanged, since both sides have the same placeholder, but may go to
// another cluster.
func clusterSecretHazard(c *objectChange, head []*target.Unit, machineKinds kinds.Set) string {
	if c.action != updated || !argocd.MayNameAnotherCluster(c.old, c.new) {
		return ""
	}

	placeholder := kinds.SecretOf(c.new).Name
	for _, u := range head {
		if !isGeneratedForClusters(u) || !u.Definition.Mentions(placeholder) {
			continue
		}
		if !target.IsFullyExcluded(u) && target.MayDeliverPools(u, machineKinds.ShapesMachines) {
			return "the change may register another cluster with Argo CD, and " + u.String() + " would then apply its pools to that cluster"
		}
	}
	return ""
}

func isGeneratedForClusters(u *target.Unit) bool {
	isGenerated := u.IsControllerManaged() && u.Parent != nil
	return isGenerated && slices.Contains(u.Parent.LookedUpObjects, render.ClusterSecrets)
}
