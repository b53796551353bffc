package cause

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/limits"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
)

// clusterFailures returns the lasting failures of the pool's cluster, in the order in which machines need
// its parts: the HostedCluster, the infrastructure, the control plane, and the connection to it. Each
// failure is a list of what objects report, the root cause first, such as an AWSCluster and its Cluster.
func clusterFailures(analysis Analysis) [][]chain.Link {
	var failures [][]chain.Link
	if analysis.Tree.IsNodePool() {
		hostedCluster := analysis.Tree.ParentCluster
		for _, c := range conditions.HostedClusterFailures(hostedCluster.Conditions()) {
			if analysis.Input.HasLasted(c, limits.ClusterFailure) {
				failures = append(failures, []chain.Link{conditionLink(hostedCluster, c)})
			}
		}
	}
	if analysis.Tree.Cluster == nil || !analysis.Tree.EverInitialized() {
		return failures // a new cluster's waits are already reported as the machines' steps
	}

	for _, failure := range [][]chain.Link{infrastructureFailure(analysis), controlPlaneFailure(analysis), connectionFailure(analysis)} {
		if len(failure) > 0 {
			failures = append(failures, failure)
		}
	}
	return failures
}

func infrastructureFailure(analysis Analysis) []chain.Link {
	reader := analysis.Input.ChainReader()
	ignoreEventsBefore := reader.Now()
	if c := analysis.Tree.Cluster.Condition("InfrastructureReady"); c.False() && analysis.Input.HasLasted(c, limits.ClusterFailure) {
		return analysis.Input.UnreadyInfrastructureChain(ignoreEventsBefore)
	}

	// Even if the Cluster does not show it, a lasting error of its infrastructure counts.
	links := reader.CauseChainOf(analysis.Tree.ClusterInfrastructure, ignoreEventsBefore)
	if chain.RootCauseIsAtLeast(links, chain.ReportsError) && analysis.Input.Clock.IsOverdue(links[0].Since, limits.ClusterFailure.Duration()) {
		return links
	}
	return nil
}

func controlPlaneFailure(analysis Analysis) []chain.Link {
	c := analysis.Tree.Cluster.Condition("ControlPlaneAvailable", "ControlPlaneReady")
	poolIsTheControlPlane := analysis.Tree.IsControlPlane()
	if !c.False() || poolIsTheControlPlane {
		return nil
	}
	if !analysis.Input.HasLasted(c, limits.ClusterFailure) {
		return nil
	}

	// v1beta1's ControlPlaneReady is also False during a rollout, so assess the control plane itself.
	// That of a NodePool is hosted, and has no machines to assess.
	if analysis.Tree.ControlPlane != nil && !analysis.Tree.IsNodePool() {
		if other := analysis.Input.AssessOther(analysis.Tree.ControlPlane.Object); other.State == steps.OtherFailing {
			return append(other.Chain, conditionLink(analysis.Tree.Cluster, c))
		}
		return nil
	}

	if c.Type == "ControlPlaneReady" && conditions.HasGenericReason(c) {
		return nil // it may only be rolling
	}
	return []chain.Link{conditionLink(analysis.Tree.Cluster, c)}
}

func connectionFailure(analysis Analysis) []chain.Link {
	if c := analysis.Tree.Cluster.Condition("RemoteConnectionProbe"); c.False() && analysis.Input.HasLasted(c, limits.ClusterFailure) {
		return []chain.Link{conditionLink(analysis.Tree.Cluster, c)}
	}
	return nil
}
