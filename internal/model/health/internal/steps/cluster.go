package steps

import (
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/limits"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

// clusterPrerequisite finds the step of a new cluster without which no machine of the pool can
// start. It has no object yet, and no step if machines can start.
func clusterPrerequisite(p *Pool) Unmet {
	if p.Cluster == nil || p.EverInitialized() {
		return Unmet{} // not known to be a new cluster
	}
	if p.Availability == tree.Available || p.Empty {
		return Unmet{} // the pool lacks no machine
	}

	if u, unmet := clusterInfrastructure(p); unmet {
		return u
	}

	initialized := p.Cluster.Condition("ControlPlaneInitialized")
	if !initialized.Open() || p.IsControlPlane() {
		return Unmet{}
	}

	u := awaitControlPlane(p, tree.Latest(initialized.Changed, p.ClusterReady()))
	if len(u.Causes) == 0 {
		u.Causes = []chain.Link{chain.LinkOf(p.Cluster.Object, initialized)}
	}
	return u
}

func clusterInfrastructure(p *Pool) (Unmet, bool) {
	c := p.Cluster.Condition("InfrastructureReady")
	if !c.Open() || p.ClusterInfrastructureProvisioned() {
		return Unmet{}, false
	}

	infrastructure := p.ClusterInfrastructure
	k := startClock(p.Cluster.Created)
	k.observe(p.Cluster, conditions.List{c})
	k.observeSubtree(infrastructure)

	hasOwnFault := k.hasFault && infrastructure != p.ControlPlane
	if infrastructureAwaitsControlPlane(p) && !hasOwnFault {
		return Unmet{}, false
	}

	since, state := k.judge(p.Clock, limits.ClusterInfrastructure.Duration(), limits.InfrastructureFault)
	causes := p.Chains().FromResponsible(infrastructure, c, k.succeeded)
	return Unmet{
		Step:   ClusterInfrastructure,
		Causes: append(causes, chain.LinkOf(p.Cluster.Object, c)),
		Since:  since,
		State:  lateOr(state == Late, InTime),
	}, true
}

// infrastructureAwaitsControlPlane is true where a hosted control plane provides the endpoint,
// or manages the whole infrastructure object.
func infrastructureAwaitsControlPlane(p *Pool) bool {
	plane := p.ControlPlane
	if plane == nil || p.IsNodePool() {
		return false
	}

	external := poolspec.IsTrue(plane.Find("status", "externalManagedControlPlane"))
	if !external && provider.ControlPlane(plane.Group(), plane.Kind).HasMachines() {
		return false
	}

	noSeparateObject := p.ClusterInfrastructure == nil || p.ClusterInfrastructure == plane
	if noSeparateObject || len(plane.Abnormal()) > 0 {
		return true
	}

	_, managed := p.ClusterInfrastructure.Annotation("cluster.x-k8s.io/managed-by")
	return managed
}

// awaitControlPlane judges a wait for the control plane, whose cause is then the pool's.
func awaitControlPlane(p *Pool, began time.Time) Unmet {
	u := Unmet{Step: InitializeControlPlane, Since: began}
	plane := p.ControlPlane
	if plane == nil {
		u.State = lateOr(p.late(began, limits.ControlPlane), InTime)
		return u
	}

	other := p.Other(plane.Object)
	if other.Standing == Failing {
		u.Causes = other.Chain
		u.Remedy = strings.Join(other.Advice, "; ")
		u.Since = tree.Latest(other.Since, began)
		u.State = lateOr(p.late(began, limits.Blocked), InTime)
		return u
	}

	limit := limits.ControlPlane
	if other.Standing == Advancing {
		limit = limits.AdvancingControlPlane
	}
	u.Since = tree.Latest(began, tree.LastActivity(plane))
	if !p.late(u.Since, limit) {
		return u
	}

	u.State = Late
	if plane.HasStatus() {
		u.Causes = p.Chains().From(plane, began)
	} else {
		u.Causes = []chain.Link{p.Chains().Silence(plane)}
	}
	return u
}

// awaitsCluster reports whether the step of a machine is only the consequence of one of the cluster.
func awaitsCluster(u, prerequisite Unmet) bool {
	if u.Object.Joined() {
		return false
	}
	if prerequisite.Step == ClusterInfrastructure {
		return u.Step != JoinNode // an instance exists, so the infrastructure was good enough
	}
	return prerequisite.Step == InitializeControlPlane
}

// withPrerequisite is the cluster's step, as a machine that waits for it shows it.
func withPrerequisite(u, prerequisite Unmet) Unmet {
	prerequisite.Object = u.Object
	prerequisite.Condition = u.Condition
	prerequisite.Kind = u.Kind
	prerequisite.blockedBy = u.BlockedBy()
	return prerequisite
}

// poolAwaitsCluster gives a step of the cluster to a pool that has no Machine to show it.
func poolAwaitsCluster(p *Pool, prerequisite Unmet) Unmet {
	message := "no machine can start"
	if p.Manager == tree.NoMachines {
		message = "it cannot start"
	}

	prerequisite.Object = p.Pool
	prerequisite.Condition = tree.Condition{Reason: NoProgress, Message: message, Value: p.Pool.Get("status")}
	prerequisite.Kind = Stalled
	prerequisite.explainsSummaries = true
	return prerequisite
}
