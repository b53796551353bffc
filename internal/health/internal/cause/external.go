package cause

import (
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// maxReportingDelay is how long after a step's start a failure may be reported, and still explain it.
const maxReportingDelay = 30 * time.Minute

// externalCause is the result of the search for a failure outside the pool's machines.
type externalCause struct {
	// links quote the failure, the root cause first. They are nil if none was found.
	links []chain.Link
	// controllers are the Deployments that were looked up, which a live run fetches if it lacks them.
	controllers []model.Reference
}

// findExternalCause explains an unmet step by a failure outside the pool's machines. For example, an
// AWSMachine never gets a status because the provider's Deployment is down. ownCause is the best
// explanation that the step's own objects give.
func findExternalCause(analysis Analysis, unmet steps.Unmet, ownCause chain.Link) externalCause {
	pool := analysis.Tree.Pool
	if conflict := pool.Condition("ClusterNetworkCIDRConflict"); unmet.Step == steps.JoinNode && conflict.True() {
		return externalCause{links: []chain.Link{conditionLink(pool, conflict)}}
	}
	// If the AWSCluster is deleted before its Machines, the provider stops without reporting an error on them.
	hasOwnError := ownCause.Significance >= chain.ReportsError
	if deleted := deletedInfrastructure(analysis, unmet); deleted != nil && !hasOwnError {
		return externalCause{links: deleted}
	}
	if !mayHaveExternalCause(analysis, unmet, ownCause) {
		return externalCause{}
	}

	// A failure of the cluster keeps machines from starting, but not from being deleted.
	if !steps.IsDeletion(unmet.Step) {
		for _, failure := range clusterFailures(analysis) {
			if awaitsHostedCluster(analysis, unmet) || canExplain(analysis, failure, unmet, ownCause) {
				return externalCause{links: failure}
			}
		}
	}

	// Lastly, the controller that should reconcile the object may be down.
	result := externalCause{controllers: analysis.Tree.ControllersNeededBy(ownCause.Object)}
	if controller, down := analysis.Input.UnavailableController(ownCause.Object); down {
		result.links = []chain.Link{controller}
	}
	return result
}

// mayHaveExternalCause reports whether a step waits for the cluster, or shows no reason of its own.
func mayHaveExternalCause(analysis Analysis, unmet steps.Unmet, ownCause chain.Link) bool {
	if awaitsHostedCluster(analysis, unmet) || awaitsNode(unmet) {
		return true
	}
	if unmet.IsTerminalFailure || unmet.Step == steps.Unpause {
		return false
	}
	isSilentOrOnlyWaits := ownCause.Significance < chain.ReportsDetails
	return isSilentOrOnlyWaits
}

func awaitsHostedCluster(analysis Analysis, unmet steps.Unmet) bool {
	if unmet.Step == steps.OperatorReconcile {
		return unmet.Condition.AwaitsHostedCluster() || unmet.SpecialCase == steps.AwaitsControlPlaneUpgrade
	}
	return unmet.Step == steps.InitializeControlPlane && analysis.Tree.IsNodePool()
}

// awaitsNode reports whether a step waits for a Node to join or answer, with no known reason.
func awaitsNode(unmet steps.Unmet) bool {
	if unmet.Step == steps.FetchIgnition {
		return true
	}
	if unmet.Step != steps.JoinNode || len(unmet.Causes) > 0 {
		return false // another step, or an object already reports why
	}

	neverJoined := !unmet.Object.HasJoined() && !unmet.Condition.LostNode()
	return neverJoined || unmet.Condition.Reason == "ConnectionDown"
}

// canExplain reports whether a failure of the cluster can explain a step: it began early enough, no
// machine has joined since, and it is not the step's own cause.
func canExplain(analysis Analysis, failure []chain.Link, unmet steps.Unmet, ownCause chain.Link) bool {
	rootCause, outermost := failure[0], failure[len(failure)-1] // such as an AWSCluster, and its Cluster
	failingSince := outermost.Since
	if analysis.Tree.MachineJoinedSince(failingSince) || rootCause.Object == ownCause.Object {
		return false
	}
	return failingSince.Before(unmet.Since.Add(maxReportingDelay))
}
