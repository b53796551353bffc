package evaluate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/argocd"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// clusterSecretHazard is for an edit that may give an Argo CD cluster another name or server,
// where neither can be read. Its Applications look unchanged, since both sides have one stand-in.
func clusterSecretHazard(c *objectChange, head []*target.Unit, machineKinds []kinds.Link) string {
	if c.action != updated || !argocd.MayNameAnotherCluster(c.old, c.new) {
		return ""
	}

	standIn := manifest.SecretOf(c.new).Name
	for _, u := range head {
		if !isGeneratedForClusters(u) || !u.Definition.Mentions(standIn) {
			continue
		}
		if !target.IsExcludedWhole(u) && target.MayDeliverPools(u, target.ShapesMachines(machineKinds)) {
			return "it may register another cluster with Argo CD, to which " + u.String() + " would then deliver its machines"
		}
	}
	return ""
}

func isGeneratedForClusters(u *target.Unit) bool {
	isGenerated := u.Definition != nil && u.Parent != nil
	return isGenerated && slices.Contains(u.Parent.Reads, render.ClusterSecrets)
}
