package cause

import (
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/limits"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/steps"
)

// longestLag is how long after the start of a step a failure may be reported, and still explain it.
const longestLag = 30 * time.Minute

// outsideCause finds a failure outside the pool's machines that explains a step which has no
// fault of its own to show. It also returns the controllers that it looked up.
func outsideCause(in Input, u steps.Unmet, cause chain.Link) ([]chain.Link, []model.Reference) {
	pool := in.Tree.Pool
	if conflict := pool.Condition("ClusterNetworkCIDRConflict"); u.Step == steps.JoinNode && conflict.True() {
		return []chain.Link{linkOf(pool, conflict)}, nil
	}
	if deleted := deletedInfrastructure(in, u); deleted != nil && cause.Weight < chain.Failed {
		return deleted, nil
	}
	if !mayHaveOutsideCause(in, u, cause) {
		return nil, nil
	}

	if !steps.OfDeletion(u.Step) {
		for _, failure := range clusterFailures(in) {
			if awaitsHostedCluster(in, u) || canExplain(in, failure, u, cause) {
				return failure, nil
			}
		}
	}

	controllers := in.ControllersNeededBy(cause.Object)
	if controller, down := in.DownController(cause.Object); down {
		return []chain.Link{controller}, controllers
	}
	return nil, controllers
}

func mayHaveOutsideCause(in Input, u steps.Unmet, cause chain.Link) bool {
	if awaitsHostedCluster(in, u) || awaitsNode(u) {
		return true
	}
	if u.Terminal || u.Step == steps.Unpause {
		return false
	}
	return cause.Weight < chain.Explained
}

func awaitsHostedCluster(in Input, u steps.Unmet) bool {
	if u.Step == steps.OperatorPass {
		return u.Condition.AwaitsHostedCluster()
	}
	return u.Step == steps.InitializeControlPlane && in.IsNodePool()
}

func awaitsNode(u steps.Unmet) bool {
	if u.Step == steps.FetchIgnition {
		return true
	}
	if u.Step != steps.JoinNode || len(u.Causes) > 0 {
		return false // another step, or an object already reports why
	}

	neverJoined := !u.Object.Joined() && !u.Condition.LostNode()
	return neverJoined || u.Condition.Reason == "ConnectionDown"
}

// canExplain reports whether a failure of the cluster fits the time of a step.
func canExplain(in Input, failure []chain.Link, u steps.Unmet, cause chain.Link) bool {
	began := failure[len(failure)-1].Since
	if in.JoinedSince(began) || failure[0].Object == cause.Object {
		return false
	}
	return began.Before(u.Since.Add(longestLag))
}

// clusterFailures lists the lasting failures above the pool, the earliest step first. Each
// chain begins with the deepest object.
func clusterFailures(in Input) [][]chain.Link {
	var failures [][]chain.Link
	if in.IsNodePool() {
		for _, c := range conditions.OfHostedCluster(in.Parent.Conditions()) {
			if in.Lasts(c, limits.ClusterFailure) {
				failures = append(failures, []chain.Link{linkOf(in.Parent, c)})
			}
		}
	}
	if in.Cluster == nil || !in.EverInitialized() {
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
	links := in.Chains().From(in.ClusterInfrastructure, in.Chains().Now())
	if c := in.Cluster.Condition("InfrastructureReady"); c.False() && in.Lasts(c, limits.ClusterFailure) {
		return append(links, linkOf(in.Cluster, c))
	}

	if chain.Reaches(links, chain.Failed) && in.Clock.Late(links[0].Since, limits.ClusterFailure.Duration()) {
		return links
	}
	return nil
}

func controlPlaneFailure(in Input) []chain.Link {
	c := in.Cluster.Condition("ControlPlaneAvailable", "ControlPlaneReady")
	if !c.False() || in.IsControlPlane() {
		return nil
	}
	if !in.Lasts(c, limits.ClusterFailure) {
		return nil
	}

	// The older condition is also False while the control plane rolls, so ask that where possible.
	if in.ControlPlane != nil && !in.IsNodePool() {
		if other := in.Other(in.ControlPlane.Object); other.Standing == steps.Failing {
			return append(other.Chain, linkOf(in.Cluster, c))
		}
		return nil
	}

	if c.Type == "ControlPlaneReady" && c.Generic() {
		return nil
	}
	return []chain.Link{linkOf(in.Cluster, c)}
}

func connectionFailure(in Input) []chain.Link {
	if c := in.Cluster.Condition("RemoteConnectionProbe"); c.False() && in.Lasts(c, limits.ClusterFailure) {
		return []chain.Link{linkOf(in.Cluster, c)}
	}
	return nil
}
