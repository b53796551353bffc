package hosted

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

// HasAutoNode reports whether Karpenter runs nodes for a HostedCluster, beside those of its NodePools.
func HasAutoNode(hostedCluster model.Value) bool {
	return !hostedCluster.Find("spec", "autoNode", "provisionerConfig").Blank()
}
