package cause

import (
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/limits"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/steps"
)

// maxReportingDelay is how long after a step's start a failure may be reported, and still explain it.
const maxReportingDelay = 30 * time.Minute

// findExternalCause explains an unmet step by a failure outside the pool's machines, such as a
// controller that is down. ownCause is the best explanation so far. It returns a cause chain or nil,
// and the controllers that it looked up, so that the caller can fetch them.
func findExternalCause(in Input, u steps.Unmet, ownCause chain.Link) ([]chain.Link, []model.Reference) {
	pool := in.Tree.Pool
	if conflict := pool.Condition("ClusterNetworkCIDRConflict"); u.Step == steps.JoinNode && conflict.True() {
		return []chain.Link{conditionLink(pool, conflict)}, nil
	}
	if deleted := deletedInfrastructure(in, u); deleted != nil && ownCause.Significance < chain.ReportsError {
		return deleted, nil
	}
	if !mayHaveExternalCause(in, u, ownCause) {
		return nil, nil
	}

	// A failure of the cluster keeps machines from starting, but not from being deleted.
	if !steps.IsDeletion(u.Step) {
		for _, failure := range clusterFailures(in) {
			if awaitsHostedCluster(in, u) || canExplain(in, failure, u, ownCause) {
				return failure, nil
			}
		}
	}

	controllers := in.Tree.ControllersNeededBy(ownCause.Object)
	if controller, down := in.Pool.UnavailableController(ownCause.Object); down {
		return []chain.Link{controller}, controllers
	}
	return nil, controllers
}

// mayHaveExternalCause reports whether a step waits for the cluster, or shows no reason of its own.
func mayHaveExternalCause(in Input, u steps.Unmet, ownCause chain.Link) bool {
	if awaitsHostedCluster(in, u) || awaitsNode(u) {
		return true
	}
	if u.IsTerminalFailure || u.Step == steps.Unpause {
		return false
	}
	return ownCause.Significance < chain.ReportsDetails
}

func awaitsHostedCluster(in Input, u steps.Unmet) bool {
	if u.Step == steps.OperatorReconcile {
		return u.Condition.AwaitsHostedCluster()
	}
	return u.Step == steps.InitializeControlPlane && in.Tree.IsNodePool()
}

// awaitsNode reports whether a step waits for a Node to join or answer, with no known reason.
func awaitsNode(u steps.Unmet) bool {
	if u.Step == steps.FetchIgnition {
		return true
	}
	if u.Step != steps.JoinNode || len(u.Causes) > 0 {
		return false // another step, or an object already reports why
	}

	neverJoined := !u.Object.HasJoined() && !u.Condition.LostNode()
	return neverJoined || u.Condition.Reason == "ConnectionDown"
}

// canExplain reports whether a failure of the cluster can explain a step: it began early enough, no
// machine has joined since, and it is not the step's own cause.
func canExplain(in Input, failure []chain.Link, u steps.Unmet, ownCause chain.Link) bool {
	rootCause := failure[0]
	failingSince := failure[len(failure)-1].Since
	if in.Tree.MachineJoinedSince(failingSince) || rootCause.Object == ownCause.Object {
		return false
	}
	return failingSince.Before(u.Since.Add(maxReportingDelay))
}

// clusterFailures returns a cause chain for each lasting failure of the cluster, the earliest step first.
func clusterFailures(in Input) [][]chain.Link {
	var failures [][]chain.Link
	if in.Tree.IsNodePool() {
		for _, c := range conditions.HostedClusterFailures(in.Tree.ParentCluster.Conditions()) {
			if in.Pool.HasLasted(c, limits.ClusterFailure) {
				failures = append(failures, []chain.Link{conditionLink(in.Tree.ParentCluster, c)})
			}
		}
	}
	if in.Tree.Cluster == nil || !in.Tree.EverInitialized() {
		return failures // until then, the cluster has steps of its own
	}

	for _, failure := range [][]chain.Link{infrastructureFailure(in), controlPlaneFailure(in), connectionFailure(in)} {
		if len(failure) > 0 {
			failures = append(failures, failure)
		}
	}
	return failures
}

func infrastructureFailure(in Input) []chain.Link {
	links := in.Pool.ChainReader().ChainOf(in.Tree.ClusterInfrastructure, in.Pool.ChainReader().Now())
	if c := in.Tree.Cluster.Condition("InfrastructureReady"); c.False() && in.Pool.HasLasted(c, limits.ClusterFailure) {
		return append(links, conditionLink(in.Tree.Cluster, c))
	}

	if chain.CauseIsAtLeast(links, chain.ReportsError) && in.Pool.Clock.IsOverdue(links[0].Since, limits.ClusterFailure.Duration()) {
		return links
	}
	return nil
}

func controlPlaneFailure(in Input) []chain.Link {
	c := in.Tree.Cluster.Condition("ControlPlaneAvailable", "ControlPlaneReady")
	if !c.False() || in.Tree.IsControlPlane() {
		return nil
	}
	if !in.Pool.HasLasted(c, limits.ClusterFailure) {
		return nil
	}

	// v1beta1's ControlPlaneReady is also False during a rollout, so assess the control plane itself.
	if in.Tree.ControlPlane != nil && !in.Tree.IsNodePool() {
		if other := in.Pool.AssessOther(in.Tree.ControlPlane.Object); other.State == steps.OtherFailing {
			return append(other.Chain, conditionLink(in.Tree.Cluster, c))
		}
		return nil
	}

	if c.Type == "ControlPlaneReady" && c.Generic() {
		return nil
	}
	return []chain.Link{conditionLink(in.Tree.Cluster, c)}
}

func connectionFailure(in Input) []chain.Link {
	if c := in.Tree.Cluster.Condition("RemoteConnectionProbe"); c.False() && in.Pool.HasLasted(c, limits.ClusterFailure) {
		return []chain.Link{conditionLink(in.Tree.Cluster, c)}
	}
	return nil
}
