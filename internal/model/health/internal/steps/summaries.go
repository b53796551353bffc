package steps

import (
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/limits"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

// evaluatePoolCondition turns an abnormal condition of a pool or MachineSet that names no blocker into
// an unmet step, with a time limit that depends on the condition's role. If the input has no Machines,
// such summary conditions are all that shows their state. earlier is the steps found so far.
func evaluatePoolCondition(p *Pool, u Unmet, earlier List) List {
	c := u.Condition
	isDatedOrFailure := c.HasTime() || c.Fault()
	if !isDatedOrFailure && !isPreflight(c) {
		return nil
	}
	if isRunningWork := c.Work(); isRunningWork {
		return nil // stalledWork evaluates that
	}

	u.Step = stepOfCondition(p, u.Object, c)
	u.Kind = Unhealthy
	u.Since = tree.Latest(c.Changed, u.Object.CreatedAt)

	var found List
	switch c.Role() {
	case conditions.Validity, conditions.ClusterValidity:
		found = evaluateInvalidSetting(p, u)
	case conditions.Preflight:
		found = evaluateUnhealthyMembers(p, u, earlier)
	default:
		found = evaluateReadiness(p, u, earlier)
	}

	// Report only one pool-level blocker.
	hasBlocker := earlier.AnyReported(func(other Unmet) bool { return other.Kind == Blocking && p.Tree.IsPoolLevel(other.Object) })
	for i := range found {
		if hasBlocker && found[i].Kind == Blocking {
			found[i].Kind = Unhealthy
			found[i] = found[i].hiddenUntilOverdue()
		}
	}
	return found
}

// stepOfCondition returns the step that a pool-level condition is about. c.Mirrors(typ) is true if the
// message of c has a line about the Machines' condition typ.
func stepOfCondition(p *Pool, o *tree.Object, c tree.Condition) Step {
	ofMachines := c.Role() == conditions.MachineSummary

	switch {
	case c.Type == "ValidGeneratedPayload":
		return ServePayload
	case conditions.AllReasonsAreDrains(c):
		return Drain
	case ofMachines && c.Reason == "NotFound":
		return CreateMachine
	case c.Type == "BootstrapReady", c.Type == "BootstrapConfigReady", c.Mirrors("BootstrapConfigReady"):
		return BootstrapData
	case o == p.Tree.Infrastructure, c.Type == "InfrastructureReady", c.Mirrors("InfrastructureReady"):
		return CreateInstance
	case c.Type == "AllNodesHealthy", c.Type == "ReplicasReady", c.Mirrors("NodeHealthy"), ofMachines && c.LostNode():
		return JoinNode
	case c.Type == "AllMachinesReady":
		return CreateInstance
	case ofMachines:
		return MachineConditions
	case c.Role() == conditions.Summary:
		return CountMachines
	}
	return PoolConditions
}

// evaluateInvalidSetting evaluates a condition that reports a wrong configuration. Only a few block machines.
func evaluateInvalidSetting(p *Pool, u Unmet) List {
	c := u.Condition
	u.Kind = Invalid

	neededByMachines := c.Type == "ValidGeneratedPayload" || c.Type == "CertificatesAvailable"
	if !neededByMachines {
		u.Effect = BlocksNothing
	}

	limit := limits.PoolCondition
	if c.Role() == conditions.ClusterValidity {
		limit = limits.HostedCluster
	}
	return List{u.withLimit(p.Clock, limit.Duration())}
}

// evaluateUnhealthyMembers evaluates a control plane's etcd and component conditions, unless a Machine explains them.
func evaluateUnhealthyMembers(p *Pool, u Unmet, earlier List) List {
	if earlier.explainsPoolStatus() {
		return nil
	}

	u.Kind = Blocking
	u.Situation = UnhealthyControlPlane
	u.Causes = failedPrerequisiteOf(u)
	u.Since = tree.Latest(u.Since, tree.LastActivity(p.Tree.Machines...))
	return List{u.withLimit(p.Clock, membersLimit(p, earlier))}
}

// failedPrerequisiteOf returns the cause of a control plane's failing components if that is another of
// its conditions, such as the one about etcd.
func failedPrerequisiteOf(u Unmet) []chain.Link {
	if chain.IsFailedPrerequisite(u.Condition) {
		return nil
	}
	for _, c := range u.Object.AbnormalConditions() {
		if chain.IsFailedPrerequisite(c) {
			return []chain.Link{chain.ConditionLink(u.Object.Object, c)}
		}
	}
	return nil
}

// evaluateReadiness evaluates a condition that says whether the pool or its machines are ready.
func evaluateReadiness(p *Pool, u Unmet, earlier List) List {
	c := u.Condition
	u.Since = readinessStart(p, u)

	switch {
	case isProviderError(p, u.Object, c) && !earlier.explainsPoolStatus():
		return evaluateProviderError(p, u)
	case p.Tree.WantsNoMachines && p.Tree.IsControlPlane() && merelyNotReady(c):
		return nil // a hosted control plane without replicas is never ready
	case c.Role() == conditions.ProviderDefined:
		return evaluateProviderCondition(p, u, earlier)
	}
	return evaluateSummaryCondition(p, u, earlier)
}

// merelyNotReady is true for a condition that is named like Ready, and reports no fault.
func merelyNotReady(c tree.Condition) bool { return c.Goal() && !c.Fault() }

// readinessStart returns when the wait began, without the time in which the pool could not have been ready.
func readinessStart(p *Pool, u Unmet) time.Time {
	start := u.Since
	if !u.Condition.Fault() && p.Tree.Availability != tree.Available {
		start = tree.Latest(start, p.Tree.ClusterReadyAt())
	}

	// A hosted control plane that wakes up has not been ready since it was scaled to zero.
	scalable := p.Tree.IsHostedControlPlane() && poolspec.SizeOf(p.Tree.Pool.Object).Replicas.Exists()
	if scalable && merelyNotReady(u.Condition) {
		start = tree.Latest(start, p.Tree.Pool.EditedAt())
	}
	return start
}

// isProviderError reports whether a condition shows a failure of a provider-managed pool or control plane.
func isProviderError(p *Pool, o *tree.Object, c tree.Condition) bool {
	switch {
	case !p.Tree.ProviderManaged():
		return false
	case c.Fault() && c.Severity() == "Error":
		return true
	case !c.False() || !c.Goal():
		return false
	case p.Tree.Infrastructure == nil:
		return provider.IsPoolFailure(c.Reason)
	}

	// Azure gives a failed scale set the severity Info, so only its state field shows the failure.
	_, failed := chain.FailedState(p.Tree.Infrastructure)
	return failed && o == p.Tree.Infrastructure
}

func evaluateProviderError(p *Pool, u Unmet) List {
	u.Kind = Blocking
	u.State = ListedAsBlocker
	u.Situation = ProviderFailure
	u.blockedBy = ByInfrastructure

	// The provider cannot apply a change to its scaling group. That is pending work, although no
	// counter shows it.
	if u.Object == p.Tree.Infrastructure && p.HasLasted(u.Condition, limits.InfrastructureFault) {
		u.Effect = ImpliesWork
	}
	return withLimitAndCauses(p, u, limits.InfrastructureFault.Duration())
}

func evaluateProviderCondition(p *Pool, u Unmet, earlier List) List {
	c := u.Condition
	available := p.Tree.Availability == tree.Available

	if c.Severity() == "Info" {
		_, updating := providerUpdate(p)
		poolWorksMeanwhile := u.Object == p.Tree.Infrastructure && available
		if updating || poolWorksMeanwhile {
			return nil
		}
	}

	// The condition blocks nothing if it only names an activity, or the pool works without it.
	notTheObstacle := available || earlier.explainsPoolStatus()
	if c.Activity() || notTheObstacle {
		u.Effect = BlocksNothing
	}

	limit, hasLimit := providerConditionLimit(c)
	if !hasLimit {
		return nil
	}
	return withLimitAndCauses(p, u, limit)
}

// evaluateSummaryCondition evaluates a condition that summarizes machines. It can be abnormal throughout a
// healthy rollout, so it is overdue only if the machines have not changed either.
func evaluateSummaryCondition(p *Pool, u Unmet, earlier List) List {
	c := u.Condition
	if earlier.explainsPoolStatus() {
		return nil
	}
	if c.Fault() {
		u.Since = summaryStart(p, u.Since)
		return withLimitAndCauses(p, u, limits.PoolCondition.Duration())
	}

	if p.Tree.WantsNoMachines && !c.NamesMachines() {
		return nil
	}
	if _, updating := providerUpdate(p); updating {
		return nil // stalledWork evaluates the update
	}

	u.Since = summaryStart(p, u.Since)
	hasWork := hasPendingWork(p, earlier)
	if hasWork {
		u.Since = tree.Latest(u.Since, lastSuccess(p.Tree.PoolLevelObjects))
	}
	if p.Tree.Work == tree.Rollout {
		return withLimitAndCauses(p, u, limits.RolloutSummary.Duration())
	}

	if awaitsFirstInstance(p, u) {
		return withLimitAndCauses(p, u, limits.Instance.Duration())
	}

	// The counters are fine, so this condition would only block the next rollout.
	idle := !hasWork && !isUnsettled(p, earlier)
	if idle && isClusterAPIPoolNotReady(p, u) {
		u.Kind = Blocking
		return withLimitAndCauses(p, u, limits.PoolCondition.Duration())
	}
	return withLimitAndCauses(p, u, summaryLimit(p, earlier))
}

// awaitsFirstInstance reports whether a NodePool has no machine yet, and its provider says why the
// instances are missing. The summary then covers only that one step.
func awaitsFirstInstance(p *Pool, u Unmet) bool {
	switch {
	case u.Condition.Type != "AllMachinesReady", u.Step != CreateInstance, u.Condition.Generic():
		return false
	case p.Tree.HasAvailableMachines(), p.Tree.IsBareMetal():
		return false
	}
	return p.Tree.ParentCluster != nil && !p.Tree.DuringClusterStartup(u.Since)
}

func isClusterAPIPoolNotReady(p *Pool, u Unmet) bool {
	if u.Object != p.Tree.ClusterAPIPool {
		return false
	}
	return u.Condition.Role() == conditions.Summary && u.Condition.False()
}

// summaryStart returns since when a summary condition has been abnormal with no change in the machines.
func summaryStart(p *Pool, changed time.Time) time.Time {
	start := tree.Latest(changed, tree.LastActivity(p.Tree.Machines...), p.Tree.Pool.ProgressSeenAt)

	// A NodePool's summaries stay False from the time it is scaled to zero until it has a node again.
	mayHaveBeenEmpty := p.Tree.IsNodePool() && !p.Tree.HasAvailableMachines()
	if ready := p.Tree.ReadinessCondition(); mayHaveBeenEmpty && ready.False() {
		start = tree.Latest(start, ready.Changed)
	}
	return start
}

// summaryLimit returns the time limit of a summary condition, which must cover all steps of a machine's
// creation.
func summaryLimit(p *Pool, earlier List) time.Duration {
	hostsNotInInput := p.Tree.IsBareMetal() && !p.Tree.HasAllMachines
	if hostsNotInInput && hasPendingWork(p, earlier) {
		return limits.BareMetalSummary.Duration() + p.Tree.MinReady()
	}
	return limits.Summary.Duration() + p.Tree.MinReady()
}

// withLimitAndCauses marks the step overdue, and finds its causes, if the limit has passed.
func withLimitAndCauses(p *Pool, u Unmet, limit time.Duration) List {
	u = u.withLimit(p.Clock, limit)
	if !u.IsOverdue() {
		return List{u}
	}

	u.Causes = poolCauses(p, u)
	noReasonGiven := len(u.Causes) > 0 && u.Causes[0].Significance == chain.ReportsNothing
	if u.Kind == Unhealthy && noReasonGiven {
		u.Kind = Stalled
	}
	return List{u}
}
