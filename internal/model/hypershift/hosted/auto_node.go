package hosted

import "github.com/rollout-pin/kubectl-rollout-pin/checks"

// HasAutoNode reports whether Karpenter runs nodes for a HostedCluster, beside those of its NodePools.
func HasAutoNode(hostedCluster checks.Value) bool {
	return !hostedCluster.Find("spec", "autoNode", "provisionerConfig").Blank()
}
