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

// ownerCondition judges an abnormal condition of an owner that names no blocker. Where the
// pool's own status is all there is, these conditions stand for the steps of its machines.
func ownerCondition(p *Pool, u Unmet, earlier List) List {
	c := u.Condition
	hasAge := c.HasTime() || c.Fault()
	if !hasAge && !isPreflight(c) {
		return nil
	}
	if c.Work() {
		return nil // stall judges that
	}

	u.Step = mirroredStep(p, u.Object, c)
	u.Kind = Unhealthy
	u.Since = tree.Latest(c.Changed, u.Object.Created)

	var found List
	switch c.Role() {
	case conditions.Validity, conditions.ClusterValidity:
		found = invalidSetting(p, u)
	case conditions.Preflight:
		found = unhealthyMembers(p, u, earlier)
	default:
		found = readiness(p, u, earlier)
	}

	// One blocker speaks for the pool.
	hasBlocker := earlier.Reports(func(other Unmet) bool { return other.Kind == Blocking && p.IsOwner(other.Object) })
	for i := range found {
		if hasBlocker && found[i].Kind == Blocking {
			found[i].Kind = Unhealthy
			found[i].State = lateOr(found[i].IsLate(), InTime)
		}
	}
	return found
}

// mirroredStep is the step that a condition of an owner speaks of.
func mirroredStep(p *Pool, o *tree.Object, c tree.Condition) Step {
	ofMachines := c.Role() == conditions.MachineSummary

	switch {
	case c.Type == "ValidGeneratedPayload":
		return ServePayload
	case conditions.OnlyDrains(c):
		return Drain
	case ofMachines && c.Reason == "NotFound":
		return CreateMachine
	case c.Type == "BootstrapReady", c.Type == "BootstrapConfigReady", c.Mirrors("BootstrapConfigReady"):
		return BootstrapData
	case o == p.Infrastructure, c.Type == "InfrastructureReady", c.Mirrors("InfrastructureReady"):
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

func invalidSetting(p *Pool, u Unmet) List {
	c := u.Condition
	u.Kind = Invalid

	neededByMachines := c.Type == "ValidGeneratedPayload" || c.Type == "CertificatesAvailable"
	if !neededByMachines {
		u.Effect = BesideWork
	}

	limit := limits.PoolCondition
	if c.Role() == conditions.ClusterValidity {
		limit = limits.HostedCluster
	}
	u.State = lateOr(p.late(u.Since, limit), InTime)
	return List{u}
}

func unhealthyMembers(p *Pool, u Unmet, earlier List) List {
	if earlier.explainSummaries() {
		return nil
	}

	u.Kind = Blocking
	u.Situation = UnhealthyControlPlane
	u.Since = tree.Latest(u.Since, tree.LastActivity(p.Machines...))
	u.State = lateOr(p.Clock.Late(u.Since, membersLimit(p, earlier)), InTime)
	return List{u}
}

// readiness judges a condition that says whether the pool or its machines are ready.
func readiness(p *Pool, u Unmet, earlier List) List {
	c := u.Condition
	u.Since = readinessStart(p, u)

	switch {
	case isProviderError(p, u.Object, c) && !earlier.explainSummaries():
		return providerError(p, u)
	case p.Empty && p.IsControlPlane() && merelyNotReady(c):
		return nil // a hosted control plane without replicas is never ready
	case c.Role() == conditions.Unlisted:
		return providerCondition(p, u, earlier)
	}
	return summaryCondition(p, u, earlier)
}

// merelyNotReady is true for a condition that is named like Ready, and reports no fault.
func merelyNotReady(c tree.Condition) bool { return c.Goal() && !c.Fault() }

// readinessStart leaves out the time in which the pool could not have been ready.
func readinessStart(p *Pool, u Unmet) time.Time {
	start := u.Since
	if !u.Condition.Fault() && p.Availability != tree.Available {
		start = tree.Latest(start, p.ClusterReady())
	}

	// A hosted control plane that wakes up has not been ready since it was scaled to zero.
	scalable := p.IsHostedControlPlane() && poolspec.SizeOf(p.Pool.Object).Replicas.Exists()
	if scalable && merelyNotReady(u.Condition) {
		start = tree.Latest(start, p.Pool.Edited())
	}
	return start
}

func isProviderError(p *Pool, o *tree.Object, c tree.Condition) bool {
	switch {
	case !p.ProviderManaged():
		return false
	case c.Fault() && c.Severity() == "Error":
		return true
	case !c.False() || !c.Goal():
		return false
	case p.Infrastructure == nil:
		return provider.PoolFailure(c.Reason)
	}

	// Azure gives a failed scale set the severity Info, so the state tells, and the condition dates it.
	_, failed := chain.FailedState(p.Infrastructure)
	return failed && o == p.Infrastructure
}

func providerError(p *Pool, u Unmet) List {
	u.Kind = Blocking
	u.State = Listed
	u.Situation = ProviderFailure
	u.blockedBy = ByInfrastructure

	// No counter shows a change to a scaling group that the provider cannot apply.
	if u.Object == p.Infrastructure && p.Lasts(u.Condition, limits.InfrastructureFault) {
		u.Effect = ProvesWork
	}
	return judgeReadiness(p, u, limits.InfrastructureFault.Duration())
}

// providerCondition judges a condition type that only a provider knows.
func providerCondition(p *Pool, u Unmet, earlier List) List {
	c := u.Condition
	available := p.Availability == tree.Available

	if c.Severity() == "Info" {
		_, updating := providerUpdate(p)
		servesMeanwhile := u.Object == p.Infrastructure && available
		if updating || servesMeanwhile {
			return nil
		}
	}

	// It does not hold work that it only names, or that goes on without it.
	goesOnWithout := available || earlier.explainSummaries()
	if c.Activity() || goesOnWithout {
		u.Effect = BesideWork
	}

	limit, judged := unlistedLimit(c)
	if !judged {
		return nil
	}
	return judgeReadiness(p, u, limit)
}

// summaryCondition judges a condition that sums up machines. It can be abnormal throughout a
// healthy rollout, so it is late only if the machines have not changed either.
func summaryCondition(p *Pool, u Unmet, earlier List) List {
	c := u.Condition
	if earlier.explainSummaries() {
		return nil
	}
	if c.Fault() {
		u.Since = summaryStart(p, u.Since)
		return judgeReadiness(p, u, limits.PoolCondition.Duration())
	}

	if p.Empty && !c.NamesMachines() {
		return nil
	}
	if _, updating := providerUpdate(p); updating {
		return nil // stall judges that
	}

	u.Since = summaryStart(p, u.Since)
	hasWork := pending(p, earlier)
	if hasWork {
		u.Since = tree.Latest(u.Since, lastSuccess(p.Owners))
	}
	if p.Work == tree.Rollout {
		return judgeReadiness(p, u, limits.RolloutSummary.Duration())
	}

	if awaitsFirstInstance(p, u) {
		return judgeReadiness(p, u, limits.Instance.Duration())
	}

	// The counters are in order, so the next rollout would meet it.
	atRest := !hasWork && !moves(p, earlier)
	if atRest && isWorkloadNotReady(p, u) {
		u.Kind = Blocking
		return judgeReadiness(p, u, limits.PoolCondition.Duration())
	}
	return judgeReadiness(p, u, summaryLimit(p, earlier))
}

// awaitsFirstInstance reports whether a NodePool's summary spans only one step of its machines:
// none has come before them, and a provider says why their instances are missing.
func awaitsFirstInstance(p *Pool, u Unmet) bool {
	switch {
	case u.Condition.Type != "AllMachinesReady", u.Step != CreateInstance, u.Condition.Generic():
		return false
	case p.HasAvailableMachines(), p.BareMetal():
		return false
	}
	return p.Parent != nil && !p.WhileClusterStarts(u.Since)
}

func isWorkloadNotReady(p *Pool, u Unmet) bool {
	if u.Object != p.Workload {
		return false
	}
	return u.Condition.Role() == conditions.Summary && u.Condition.False()
}

func summaryStart(p *Pool, changed time.Time) time.Time {
	start := tree.Latest(changed, tree.LastActivity(p.Machines...), p.Pool.Watched)

	// A NodePool's summaries stay False from the time it is scaled to zero until it has a node again.
	mayHaveBeenEmpty := p.IsNodePool() && !p.HasAvailableMachines()
	if ready := p.Readiness(); mayHaveBeenEmpty && ready.False() {
		start = tree.Latest(start, ready.Changed)
	}
	return start
}

// summaryLimit is for all steps of a machine together.
func summaryLimit(p *Pool, earlier List) time.Duration {
	hidesHosts := p.BareMetal() && !p.AllMachines
	if hidesHosts && pending(p, earlier) {
		return limits.BareMetalSummary.Duration() + p.MinReady()
	}
	return limits.Summary.Duration() + p.MinReady()
}

// judgeReadiness applies a limit, and finds the causes once it has passed.
func judgeReadiness(p *Pool, u Unmet, limit time.Duration) List {
	if !p.Clock.Late(u.Since, limit) {
		return List{u}
	}

	u.State = Late
	u.Causes = poolCauses(p, u)
	onlySilence := len(u.Causes) > 0 && u.Causes[0].Weight == chain.Silent
	if u.Kind == Unhealthy && onlySilence {
		u.Kind = Stalled
	}
	return List{u}
}
