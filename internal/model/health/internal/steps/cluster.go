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

// clusterPrerequisite returns the unmet step of a new cluster that keeps all machines from starting:
// its infrastructure or its control plane. It is zero if machines can start. The caller sets its Object
// to the Machine or pool that waits.
func clusterPrerequisite(p *Pool) Unmet {
	if p.Tree.Cluster == nil || p.Tree.EverInitialized() {
		return Unmet{} // not known to be a new cluster
	}
	if p.Tree.Availability == tree.Available || p.Tree.WantsNoMachines {
		return Unmet{} // the pool lacks no machine
	}

	if u, unmet := clusterInfrastructureStep(p); unmet {
		return u
	}

	initialized := p.Tree.Cluster.Condition("ControlPlaneInitialized")
	awaitsInitialization := initialized.Open()
	if !awaitsInitialization || p.Tree.IsControlPlane() {
		return Unmet{}
	}

	u := controlPlaneStep(p, tree.Latest(initialized.Changed, p.Tree.ClusterReadyAt()))
	if len(u.Causes) == 0 {
		u.Causes = []chain.Link{chain.ConditionLink(p.Tree.Cluster.Object, initialized)}
	}
	return u
}

// clusterInfrastructureStep evaluates a wait for the cluster's infrastructure, if that is not ready.
func clusterInfrastructureStep(p *Pool) (Unmet, bool) {
	c := p.Tree.Cluster.Condition("InfrastructureReady")
	if !c.Open() || p.Tree.ClusterInfrastructureProvisioned() {
		return Unmet{}, false
	}

	infrastructure := p.Tree.ClusterInfrastructure
	// times collects when the infrastructure last made progress or failed, from which the time limits
	// run.
	times := newStepTimes(p.Tree.Cluster.CreatedAt)
	times.observe(p.Tree.Cluster, conditions.List{c})
	times.observeSubtree(infrastructure)

	// If the infrastructure only waits for the control plane, the control plane is the step to report.
	hasOwnFault := times.hasFault && infrastructure != p.Tree.ControlPlane
	if infrastructureAwaitsControlPlane(p) && !hasOwnFault {
		return Unmet{}, false
	}

	since, state := times.evaluate(p.Clock, limits.ClusterInfrastructure.Duration(), limits.InfrastructureFault)
	causes := p.ChainReader().ChainOrNoReason(infrastructure, c, times.lastSuccessAt)
	return Unmet{
		Step:   ClusterInfrastructure,
		Causes: append(causes, chain.ConditionLink(p.Tree.Cluster.Object, c)),
		Since:  since,
		State:  state,
	}.hiddenUntilOverdue(), true
}

// infrastructureAwaitsControlPlane reports whether the infrastructure cannot be ready before the
// control plane. That is so if a control plane without Machines provides the endpoint, or manages the
// whole infrastructure object.
func infrastructureAwaitsControlPlane(p *Pool) bool {
	controlPlane := p.Tree.ControlPlane
	if controlPlane == nil || p.Tree.IsNodePool() {
		return false
	}

	external := poolspec.IsTrue(controlPlane.Find("status", "externalManagedControlPlane"))
	if !external && provider.ControlPlane(controlPlane.Group(), controlPlane.Kind).HasMachines() {
		return false
	}

	noSeparateObject := p.Tree.ClusterInfrastructure == nil || p.Tree.ClusterInfrastructure == controlPlane
	if noSeparateObject || len(controlPlane.AbnormalConditions()) > 0 {
		return true
	}

	_, managed := p.Tree.ClusterInfrastructure.Annotation("cluster.x-k8s.io/managed-by")
	return managed
}

// controlPlaneStep evaluates a wait for the control plane. If that is failing, the pool inherits its cause.
func controlPlaneStep(p *Pool, began time.Time) Unmet {
	u := Unmet{Step: InitializeControlPlane, Since: began}
	controlPlane := p.Tree.ControlPlane
	if controlPlane == nil {
		return u.withLimit(p.Clock, limits.ControlPlane.Duration())
	}

	// The control plane is assessed as a pool of its own.
	other := p.AssessOther(controlPlane.Object)
	if other.State == OtherFailing {
		u.Causes = other.Chain
		u.Remedy = strings.Join(other.Advice, "; ")
		u = u.withLimit(p.Clock, limits.Blocked.Duration()) // counted from the start of the wait
		u.Since = tree.Latest(other.Since, began)
		return u
	}

	limit := limits.ControlPlane
	if other.State == OtherProgressing {
		limit = limits.AdvancingControlPlane
	}
	u.Since = tree.Latest(began, tree.LastActivity(controlPlane))
	u = u.withLimit(p.Clock, limit.Duration())
	if !u.IsOverdue() {
		return u
	}

	if controlPlane.HasStatus() {
		u.Causes = p.ChainReader().ChainOf(controlPlane, began)
	} else {
		u.Causes = []chain.Link{p.ChainReader().NoReasonLink(controlPlane)}
	}
	return u
}

// awaitsCluster reports whether a machine's unmet step u is only a consequence of the cluster's
// prerequisite.
func awaitsCluster(u, prerequisite Unmet) bool {
	if u.Object.HasJoined() {
		return false
	}
	if prerequisite.Step == ClusterInfrastructure {
		return u.Step != JoinNode // an instance exists, so the infrastructure was good enough
	}
	return prerequisite.Step == InitializeControlPlane
}

// withPrerequisite returns the cluster's unmet step, attributed to the machine that waits for it.
func withPrerequisite(u, prerequisite Unmet) Unmet {
	prerequisite.Object = u.Object
	prerequisite.Condition = u.Condition
	prerequisite.Kind = u.Kind
	prerequisite.blockedBy = u.BlockedBy()
	return prerequisite
}

// poolAwaitsCluster attributes the cluster's unmet step to a pool that has no Machine to show it.
func poolAwaitsCluster(p *Pool, prerequisite Unmet) Unmet {
	message := "no machine can start"
	if p.Tree.Manager == tree.NoMachines {
		message = "it cannot start"
	}

	prerequisite.Object = p.Tree.Pool
	prerequisite.Condition = tree.Condition{Reason: NoProgress, Message: message, Value: p.Tree.Pool.Get("status")}
	prerequisite.Kind = Stalled
	prerequisite.explainsPoolStatus = true
	return prerequisite
}
