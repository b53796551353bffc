package steps

import (
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/limits"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// NoProgress is the reason of a step about which no object says anything.
const NoProgress = "NoProgress"

// clockSkew is how much earlier than its step a status may be dated, and still belong to it.
const clockSkew = 2 * time.Minute

// machineProvisioning finds the first unmet step of each machine that stays.
func machineProvisioning(p *Pool) List {
	prerequisite := clusterPrerequisite(p)

	var found List
	for _, m := range p.Machines {
		if m.Deleting {
			continue
		}

		pause, frozen := pausedPart(p, m)
		found = append(found, pause...)
		if frozen {
			continue
		}

		found = append(found, replacement(p, m)...)
		if u, unmet := machineStep(p, m, prerequisite); unmet {
			found = append(found, u)
		}
	}

	shown := found.Reports(func(u Unmet) bool { return u.Step == prerequisite.Step })
	if prerequisite.Step != NoStep && !shown {
		found = append(found, poolAwaitsCluster(p, prerequisite))
	}
	return found
}

// machineStep judges the first thing that a machine lacks.
func machineStep(p *Pool, m *tree.Object, prerequisite Unmet) (Unmet, bool) {
	if u, failed := terminalFailure(p, m); failed {
		return ofMachine(u), true
	}
	if neverReconciled(p, m) {
		return ofMachine(silentMachine(p, m)), true
	}

	step, c := provisioningStep(m)
	if step == NoStep {
		return machineCondition(p, m)
	}

	u := Unmet{Step: step, Object: m, Condition: m.MostSpecific(c)}
	if c.Type == "" {
		u.Kind = Stalled
		u.Condition = tree.Condition{
			Reason:  NoProgress,
			Message: "it is in phase " + m.Phase() + " and has no node",
			Value:   m.Get("status", "phase"),
		}
	}

	if awaitsCluster(u, prerequisite) {
		return ofMachine(withPrerequisite(u, prerequisite)), true
	}
	return ofMachine(judgeProvisioning(p, u)), true
}

// ofMachine says what the step of a machine means for its pool. An outdated one is replaced anyway.
func ofMachine(u Unmet) Unmet {
	if !u.Object.Current {
		u.Kind = Unhealthy
		u.Effect = BesideWork
	}
	if u.State == Listed && u.Kind != Blocking {
		u.State = InTime
	}

	u.explainsSummaries = u.Effect != BesideWork
	return u
}

// provisioningStep is the first of bootstrap data, instance and Node that a machine lacks, with
// the condition that says so. Without conditions, the phase tells.
func provisioningStep(m *tree.Object) (Step, tree.Condition) {
	bootstrap := m.Condition("BootstrapConfigReady", "BootstrapReady")
	instance := m.Condition("InfrastructureReady")
	node := m.Condition("NodeHealthy")

	switch {
	case bootstrap.False():
		return BootstrapData, bootstrap
	case m.Joined():
		return stepOfJoined(instance, node)
	case bootstrap.Open() && !instance.True():
		return BootstrapData, bootstrap
	case instance.False(), instance.Open():
		return CreateInstance, instance
	case instance.True() && m.LacksInstance():
		// A success is never a cause, so quote the condition that waits for the provider ID.
		return CreateInstance, m.Abnormal().Get("NodeHealthy")
	}

	phase := m.Phase()
	beforeInstance := phase == "Pending" || phase == "Provisioning"
	switch {
	case phase == "Pending" && !bootstrap.True():
		return BootstrapData, tree.Condition{}
	case beforeInstance && !instance.True():
		return CreateInstance, tree.Condition{}
	case node.Open():
		return JoinNode, node
	case phase == "Provisioning", phase == "Provisioned", phase == "Failed":
		return JoinNode, tree.Condition{}
	}
	return NoStep, tree.Condition{}
}

// stepOfJoined is for a machine that has had a Node. An Unknown instance then means nothing.
func stepOfJoined(instance, node tree.Condition) (Step, tree.Condition) {
	switch {
	case instance.False():
		return CreateInstance, instance
	case node.Open():
		return JoinNode, node
	}
	return NoStep, tree.Condition{}
}

// responsibleObject is the one that does a step of a Machine or MachinePool, nil when the input lacks it.
func responsibleObject(o *tree.Object, step Step) *tree.Object {
	if step == BootstrapData {
		return o.BootstrapConfig
	}
	return o.Infrastructure
}

// judgeProvisioning runs the clock of a machine's bootstrap data, instance or Node, and finds the causes.
func judgeProvisioning(p *Pool, u Unmet) Unmet {
	k := provisioningClock(p, u)
	undated := k.succeeded.IsZero() && !k.hasFault
	if u.Kind == Stalled && undated {
		return u // silence without a date has no age
	}

	u.Since, u.State = k.judge(p.Clock, provisioningLimit(p, u), limits.MachineFault)
	if !u.IsReported() {
		return u
	}
	return explainProvisioning(p, u, k.succeeded)
}

// WithCauses adds to a step that has time left the causes that it would have if it were late.
// Find leaves them out, because a large rollout has many such steps, and one is shown.
func WithCauses(p *Pool, u Unmet) Unmet {
	switch {
	case len(u.Causes) > 0:
		// Its clock needed them.
	case u.Object.IsMachine() && slices.Contains([]Step{BootstrapData, CreateInstance, JoinNode}, u.Step):
		return explainProvisioning(p, u, provisioningClock(p, u).succeeded)
	case p.IsOwner(u.Object):
		u.Causes = lists.Filter(poolCauses(p, u), func(l chain.Link) bool { return l.Weight > chain.Silent })
	}
	return u
}

func explainProvisioning(p *Pool, u Unmet, start time.Time) Unmet {
	if u.Step == JoinNode {
		return explainMissingNode(p, u, start)
	}

	u.Causes = p.Chains().FromResponsible(responsibleObject(u.Object, u.Step), u.Condition, start)
	if chain.Reaches(u.Causes, chain.Failed) {
		u.Kind = Blocking // even if the Machine itself is silent
	}
	return u
}

// provisioningClock starts when the step before was done. For a machine that has joined, it
// starts when the condition changed.
func provisioningClock(p *Pool, u Unmet) stepClock {
	m := u.Object
	// Both API versions may have the condition.
	own := lists.Filter(m.Conditions(), func(c tree.Condition) bool { return c.Type == u.Condition.Type })

	if m.Joined() {
		k := startClock(tree.Latest(m.Created, u.Condition.Changed))
		k.hasFault = slices.ContainsFunc(own, tree.Condition.Fault)
		return k
	}

	began := lastStepDone(m)
	if u.Step == JoinNode {
		began = tree.Latest(began, ignitionFetched(p, m))
	}
	k := startClock(began)
	k.advanced = p.ClusterReady()

	responsible := responsibleObject(m, u.Step)
	for _, c := range responsible.Abnormal() {
		if provider.RoutineError(c.Type) {
			k.routineReasons = append(k.routineReasons, c.Reason)
		}
	}

	k.observe(m, own)
	if u.Step != JoinNode {
		k.observeSubtree(responsible)
	}
	return k
}

// lastStepDone is when a machine was created or unpaused, or got its bootstrap data or instance.
func lastStepDone(m *tree.Object) time.Time {
	last := tree.Latest(m.Created, unpaused(m))
	for _, c := range m.Conditions() {
		switch c.Type {
		case "BootstrapConfigReady", "BootstrapReady", "InfrastructureReady":
			if c.True() {
				last = tree.Latest(last, c.Changed)
			}
		}
	}
	return last
}

// unpaused is when a Machine's controller last took it up again, zero if that is not recorded.
func unpaused(m *tree.Object) time.Time {
	if c := m.Condition("Paused"); c.False() {
		return c.Changed
	}
	return time.Time{}
}

func provisioningLimit(p *Pool, u Unmet) time.Duration {
	limit := provisioningRow(p, u).Duration()
	if u.Step != JoinNode || !u.Object.NeverHealthy() {
		return limit
	}

	for _, check := range p.HealthChecksOf(u.Object) {
		limit = max(limit, tree.Timeout(check.Find("spec"), "checks", "nodeStartupTimeout"))
	}
	return limit
}

func provisioningRow(p *Pool, u Unmet) limits.Limit {
	m := u.Object
	newInstance := u.Step == CreateInstance && !m.Joined()
	// A NodePool's nodes also wait for their hosted control plane.
	awaitsNetwork := u.Step == JoinNode && (m.HasNode() || p.IsNodePool())

	switch {
	case u.Condition.Type == "":
		return limits.SilentMachine
	case newInstance && p.BareMetal():
		return limits.BareMetal
	case newInstance && p.WhileClusterStarts(m.Created):
		return limits.NewCluster
	case awaitsNetwork && p.WhileClusterStarts(u.Condition.Changed):
		return limits.NewCluster
	case updatesInPlace(p, m):
		return limits.InPlaceUpdate
	case newInstance:
		return limits.Instance
	case u.Step == JoinNode && m.NeverHealthy():
		return limits.Node
	case u.Step == BootstrapData:
		return limits.BootstrapData
	}
	return limits.MachineCondition
}

func updatesInPlace(p *Pool, m *tree.Object) bool {
	if p.Strategy == tree.InPlace && p.Work == tree.Rollout {
		return true
	}
	return m.Condition("Updating").True()
}

// terminalFailure finds a failure of a Machine or an owner after which controllers do not try again.
func terminalFailure(p *Pool, o *tree.Object) (Unmet, bool) {
	c, failed := conditions.Failure(o.Object)
	if !failed {
		return Unmet{}, false
	}

	u := Unmet{Step: CreateInstance, Object: o, Condition: c, State: Late, Terminal: true}
	_, configFailed := chain.FailureOf(o.BootstrapConfig)
	if configFailed || strings.Contains(c.Message, "referenced resource bootstrap.") {
		u.Step = BootstrapData
	}

	links := p.Chains().From(responsibleObject(o, u.Step), time.Time{})
	switch {
	case chain.Reaches(links, chain.Explained):
		u.Causes = links
	case o.Condition("NodeHealthy").True():
		u.Situation = LeftoverFailure
	case o == p.Pool && providerHasRecovered(p):
		u.Situation = LeftoverPoolFailure
	}
	return u, true
}

// providerHasRecovered reports whether a MachinePool has its machines, and a provider's object in order.
func providerHasRecovered(p *Pool) bool {
	if p.Infrastructure == nil || p.Availability != tree.Available {
		return false
	}
	return p.Infrastructure.HasStatus() && len(p.Chains().From(p.Infrastructure, p.Chains().Recently())) == 0
}

// neverReconciled reports whether no controller has written a Machine's status. A dump may
// have been stripped of those, so the pool must also count that many as unavailable.
func neverReconciled(p *Pool, m *tree.Object) bool {
	if m.HasStatus() || m.Created.IsZero() {
		return false
	}
	if !tree.Exceeds(p.Counts.Total, p.Counts.Available) {
		return false
	}

	withoutStatus := len(p.Machines) - len(lists.Filter(p.Machines, (*tree.Object).HasStatus))
	return withoutStatus <= *p.Counts.Total-*p.Counts.Available
}

func silentMachine(p *Pool, m *tree.Object) Unmet {
	silence := p.Chains().Silence(m)
	return Unmet{
		Step:      CreateMachine,
		Object:    m,
		Condition: tree.Condition{Reason: silence.Reason, Message: silence.Message, Value: m.Get("metadata", "creationTimestamp")},
		Since:     m.Created,
		State:     lateOr(p.late(m.Created, limits.SilentMachine), InTime),
		Kind:      Stalled,
		Situation: ControllerSilent,
	}
}
