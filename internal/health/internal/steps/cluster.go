package steps

import (
	"strings"
	"sync"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/limits"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/timestamps"
)

// clusterPrerequisite returns what keeps all machines of a new cluster from starting. Providers create no
// instance before the Cluster's InfrastructureReady is True, and workers get no bootstrap data before
// ControlPlaneInitialized is. Blaming each waiting Machine would hide that.
//
// The result's Step is NoStep if machines can start. It has no Object yet: withPrerequisite and
// poolAwaitsCluster attribute it to the Machine or pool that waits.
func clusterPrerequisite(in *Input) observation {
	if in.Tree.Cluster == nil || in.Tree.EverInitialized() {
		return observation{} // not known to be a new cluster
	}
	if in.Tree.Availability == tree.Available || in.Tree.WantsNoMachines {
		return observation{} // the pool lacks no machine
	}

	if observed, isUnmet := clusterInfrastructureStep(in); isUnmet {
		return observed
	}

	initialized := in.Tree.Cluster.Condition("ControlPlaneInitialized")
	workersAwaitControlPlane := conditions.IsAbnormal(initialized) && !in.Tree.IsControlPlane()
	if !workersAwaitControlPlane {
		return observation{}
	}

	observed := controlPlaneStep(in, timestamps.Latest(initialized.Changed, in.Tree.ClusterReadyAt()))
	if len(observed.unmet.Causes) == 0 {
		observed.unmet.Causes = []chain.Link{chain.ConditionLink(in.Tree.Cluster.Object, initialized)}
	}
	return observed
}

// clusterInfrastructureStep evaluates a wait for the cluster's infrastructure, if that is not ready.
func clusterInfrastructureStep(in *Input) (observation, bool) {
	c := in.Tree.Cluster.Condition("InfrastructureReady")
	if !conditions.IsAbnormal(c) || in.Tree.ClusterInfrastructureProvisioned() {
		return observation{}, false
	}

	infrastructure := in.Tree.ClusterInfrastructure
	times := newStepTimes(in.Tree.Cluster.CreatedAt)
	times.observe(in.Tree.Cluster, conditions.List{c})
	times.observeSubtree(infrastructure)

	// If the infrastructure only waits for the control plane, the control plane is the step to report.
	// With a managed service, one object can be both. Its fault then counts as that of the control plane.
	hasOwnFault := times.hasFault && infrastructure != in.Tree.ControlPlane
	if infrastructureAwaitsControlPlane(in) && !hasOwnFault {
		return observation{}, false
	}

	unmet := Unmet{Step: ClusterInfrastructure, Causes: in.UnreadyInfrastructureChain(times.lastSuccessAt)}
	return observation{unmet: unmet, limit: times.limit(limits.ClusterInfrastructure.Duration(), limits.InfrastructureFault)}, true
}

// UnreadyInfrastructureChain explains a Cluster whose InfrastructureReady is not True. It names the
// infrastructure object even if that reports nothing. Events before start are ignored.
func (in *Input) UnreadyInfrastructureChain(start time.Time) []chain.Link {
	c := in.Tree.Cluster.Condition("InfrastructureReady")
	causes := in.ChainReader().CauseChainOrNoReason(in.Tree.ClusterInfrastructure, c, start)
	return append(causes, chain.ConditionLink(in.Tree.Cluster.Object, c))
}

// infrastructureAwaitsControlPlane reports whether the infrastructure cannot be ready before the
// control plane. That is so if a control plane without Machines provides the endpoint, or manages the
// whole infrastructure object.
func infrastructureAwaitsControlPlane(in *Input) bool {
	controlPlane := in.Tree.ControlPlane
	if controlPlane == nil || in.Tree.IsNodePool() {
		return false
	}

	external := poolspec.IsTrue(controlPlane.Find("status", "externalManagedControlPlane"))
	runsOnMachines := !external && provider.ControlPlane(controlPlane.Group(), controlPlane.Kind).HasMachines()
	if runsOnMachines {
		return false // Its Machines need the infrastructure first.
	}

	noSeparateObject := in.Tree.ClusterInfrastructure == nil || in.Tree.ClusterInfrastructure == controlPlane
	if noSeparateObject || len(controlPlane.AbnormalConditions()) > 0 {
		return true
	}

	return in.Tree.ClusterInfrastructure.IsExternallyManaged()
}

// controlPlaneStep evaluates a wait for the control plane. If that is failing, the pool inherits its cause.
func controlPlaneStep(in *Input, began time.Time) observation {
	unmet := Unmet{Step: InitializeControlPlane, Since: began}
	controlPlane := in.Tree.ControlPlane
	if controlPlane == nil {
		return observation{unmet: unmet, limit: after(limits.ControlPlane.Duration())}
	}

	// The control plane is assessed as a pool of its own.
	other := in.AssessOther(controlPlane.Object)
	if other.State == OtherFailing {
		unmet.Causes = other.Chain
		unmet.Remedy = strings.Join(other.Advice, "; ")
		// The limit runs from the start of the wait, but the report dates the problem from the failure.
		unmet.Since = timestamps.Latest(other.Since, began)
		return observation{unmet: unmet, limit: afterStart(began, limits.Blocked.Duration())}
	}

	limit := limits.ControlPlane
	if other.State == OtherProgressing {
		limit = limits.AdvancingControlPlane
	}
	unmet.Since = timestamps.Latest(began, tree.LastActivity(controlPlane))

	// Every waiting Machine shares this observation, so the causes are searched only once.
	findCauses := sync.OnceValue(func() []chain.Link { return causesInControlPlane(in, began) })
	explain := func(_ *Input, overdue Unmet) Unmet {
		if causes := findCauses(); len(causes) > 0 {
			overdue.Causes = causes
		}
		return overdue
	}
	return observation{unmet: unmet, limit: after(limit.Duration()), explain: explain}
}

// causesInControlPlane returns what the control plane reports, or that it has no status at all.
func causesInControlPlane(in *Input, began time.Time) []chain.Link {
	controlPlane := in.Tree.ControlPlane
	if !controlPlane.HasStatus() {
		return []chain.Link{in.ChainReader().NoReasonLink(controlPlane)}
	}
	return in.ChainReader().CauseChainOf(controlPlane, began)
}

// awaitsCluster reports whether a machine's unmet step is only a consequence of the cluster's
// prerequisite.
func awaitsCluster(unmet, prerequisite Unmet) bool {
	if unmet.Object.HasJoined() {
		return false
	}
	if prerequisite.Step == ClusterInfrastructure {
		return unmet.Step != JoinNode // an instance exists, so the infrastructure was good enough
	}
	return prerequisite.Step == InitializeControlPlane
}

// withPrerequisite returns the cluster's unmet step, attributed to the machine that waits for it.
func withPrerequisite(unmet Unmet, prerequisite observation) observation {
	prerequisite.unmet.Object = unmet.Object
	prerequisite.unmet.Condition = unmet.Condition
	prerequisite.unmet.ReportAs = unmet.ReportAs
	prerequisite.unmet.blockedBy = unmet.BlockedBy()
	return prerequisite
}

// poolAwaitsCluster attributes the cluster's unmet step to a pool that has no Machine to show it.
func poolAwaitsCluster(in *Input, prerequisite observation, earlier UnmetList) []observation {
	step := prerequisite.unmet.Step
	if step == NoStep || earlier.AnyOverdueOrBlocking(func(unmet Unmet) bool { return unmet.Step == step }) {
		return nil
	}

	message := "no machine can start"
	if in.Tree.Manager == tree.NoMachines {
		message = "it cannot start"
	}

	prerequisite.unmet.Object = in.Tree.Pool
	prerequisite.unmet.Condition = tree.Condition{Reason: NoProgress, Message: message, Value: in.Tree.Pool.Get("status")}
	prerequisite.unmet.ReportAs = Stalled
	prerequisite.unmet.explainsPoolStatus = true
	return []observation{prerequisite}
}
