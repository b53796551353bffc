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

// NoProgress is the reason of a step about which no object reports anything.
const NoProgress = "NoProgress"

// clockSkew is how much earlier than its step a status may be dated, and still belong to it.
const clockSkew = 2 * time.Minute

// machineProvisioning returns the first unmet step of each Machine that is not being deleted: its
// bootstrap data, its instance, its Node, or a prerequisite of a new cluster such as the control plane.
// A step is Overdue after its time limit. Its Kind selects the finding that reports it, and its
// Situation selects special advice.
func machineProvisioning(p *Pool) List {
	prerequisite := clusterPrerequisite(p)

	var found List
	for _, m := range p.Tree.Machines {
		if m.Deleting {
			continue
		}

		pause, skipOtherSteps := pauseOfObject(p, m)
		found = append(found, pause...)
		if skipOtherSteps {
			continue
		}

		found = append(found, blockedRemediationOrUpdate(p, m)...)
		if u, unmet := machineStep(p, m, prerequisite); unmet {
			found = append(found, u)
		}
	}

	shownByMachine := found.AnyReported(func(u Unmet) bool { return u.Step == prerequisite.Step })
	if prerequisite.Step != NoStep && !shownByMachine {
		found = append(found, poolAwaitsCluster(p, prerequisite))
	}
	return found
}

// machineStep evaluates the first step that a Machine has not completed, if there is one.
func machineStep(p *Pool, m *tree.Object, prerequisite Unmet) (Unmet, bool) {
	if u, failed := terminalFailure(p, m); failed {
		return withEffectOnPool(u), true
	}
	if neverReconciled(p, m) {
		return withEffectOnPool(silentMachine(p, m)), true
	}

	step, c := provisioningStep(m)
	if step == NoStep {
		return abnormalConditionStep(p, m)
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
		return withEffectOnPool(withPrerequisite(u, prerequisite)), true
	}
	return withEffectOnPool(evaluateProvisioning(p, u)), true
}

// withEffectOnPool sets whether a Machine's step blocks its pool. That of an outdated Machine, soon
// replaced, does not.
func withEffectOnPool(u Unmet) Unmet {
	if !u.Object.UpToDate {
		u.Kind = Unhealthy
		u.Effect = BlocksNothing
	}
	if u.Kind != Blocking {
		u = u.hiddenUntilOverdue()
	}

	u.explainsPoolStatus = u.Effect != BlocksNothing
	return u
}

// provisioningStep returns the first of bootstrap data, instance and Node that a machine lacks, with
// the condition that shows it. Without conditions, it uses the phase.
func provisioningStep(m *tree.Object) (Step, tree.Condition) {
	bootstrap := m.Condition("BootstrapConfigReady", "BootstrapReady")
	instance := m.Condition("InfrastructureReady")
	node := m.Condition("NodeHealthy")

	// Open is true for an abnormal condition, which here also includes the status Unknown.
	switch {
	case bootstrap.False():
		return BootstrapData, bootstrap
	case m.HasJoined():
		return stepOfJoinedMachine(instance, node)
	case bootstrap.Open() && !instance.True():
		return BootstrapData, bootstrap
	case instance.False(), instance.Open():
		return CreateInstance, instance
	case instance.True() && m.LacksInstance():
		// A success is never a cause, so quote the condition that waits for the provider ID.
		return CreateInstance, m.AbnormalConditions().Get("NodeHealthy")
	}

	// The conditions of bootstrap data and instance show nothing missing, so the phase decides.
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

// stepOfJoinedMachine is provisioningStep for a machine that has had a Node. It ignores an Unknown instance.
func stepOfJoinedMachine(instance, node tree.Condition) (Step, tree.Condition) {
	switch {
	case instance.False():
		return CreateInstance, instance
	case node.Open():
		return JoinNode, node
	}
	return NoStep, tree.Condition{}
}

// responsibleObject returns the provider's object that performs a step, or nil if the input lacks it.
func responsibleObject(o *tree.Object, step Step) *tree.Object {
	if step == BootstrapData {
		return o.BootstrapConfig
	}
	return o.Infrastructure
}

// evaluateProvisioning applies the time limit to a provisioning step, and finds its causes.
func evaluateProvisioning(p *Pool, u Unmet) Unmet {
	times := provisioningTimes(p, u)
	undated := times.lastSuccessAt.IsZero() && !times.hasFault
	if u.Kind == Stalled && undated {
		return u // without any timestamp, no limit can be applied
	}

	u.Since, u.State = times.evaluate(p.Clock, provisioningLimit(p, u), limits.MachineFault)
	if !u.IsReported() {
		return u
	}
	return explainProvisioning(p, u, times.lastSuccessAt)
}

// WithCauses adds the causes to a step that is within its limit. Find does not compute those, because a
// large rollout has many such steps, and only one is shown.
func WithCauses(p *Pool, u Unmet) Unmet {
	switch {
	case len(u.Causes) > 0:
		return u // they were already needed to apply the limit
	case u.Object.IsMachine() && slices.Contains([]Step{BootstrapData, CreateInstance, JoinNode}, u.Step):
		return explainProvisioning(p, u, provisioningTimes(p, u).lastSuccessAt)
	case p.Tree.IsPoolLevel(u.Object):
		u.Causes = lists.Filter(poolCauses(p, u), func(l chain.Link) bool { return l.Significance > chain.ReportsNothing })
	}
	return u
}

func explainProvisioning(p *Pool, u Unmet, start time.Time) Unmet {
	if u.Step == JoinNode {
		return explainMissingNode(p, u, start)
	}

	u.Causes = p.ChainReader().ChainOrNoReason(responsibleObject(u.Object, u.Step), u.Condition, start)
	if chain.CauseIsAtLeast(u.Causes, chain.ReportsError) {
		u.Kind = Blocking // even if the Machine itself is silent
	}
	return u
}

// provisioningTimes collects when a step began, last made progress and failed. It begins at the end of
// the previous step or, for a machine that has joined, at the condition's last change.
func provisioningTimes(p *Pool, u Unmet) stepTimes {
	m := u.Object
	// Both API versions may have the condition.
	sameType := lists.Filter(m.Conditions(), func(c tree.Condition) bool { return c.Type == u.Condition.Type })

	if m.HasJoined() {
		times := newStepTimes(tree.Latest(m.CreatedAt, u.Condition.Changed))
		times.hasFault = slices.ContainsFunc(sameType, tree.Condition.Fault)
		return times
	}

	began := lastStepDoneAt(m)
	if u.Step == JoinNode {
		began = tree.Latest(began, ignitionFetched(p, m))
	}
	times := newStepTimes(began)
	times.lastProgressAt = p.Tree.ClusterReadyAt()

	// Some providers report errors during a normal boot. Those must not count as failures.
	responsible := responsibleObject(m, u.Step)
	for _, c := range responsible.AbnormalConditions() {
		if provider.IsRoutineError(c.Type) {
			times.routineReasons = append(times.routineReasons, c.Reason)
		}
	}

	times.observe(m, sameType)
	if u.Step != JoinNode {
		times.observeSubtree(responsible)
	}
	return times
}

// lastStepDoneAt is when a machine was created or unpaused, or got its bootstrap data or instance.
func lastStepDoneAt(m *tree.Object) time.Time {
	last := tree.Latest(m.CreatedAt, unpausedAt(m))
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

func unpausedAt(m *tree.Object) time.Time {
	if c := m.Condition("Paused"); c.False() {
		return c.Changed
	}
	return time.Time{}
}

// provisioningLimit returns the step's time limit. A longer node startup timeout of a health check extends it.
func provisioningLimit(p *Pool, u Unmet) time.Duration {
	limit := defaultProvisioningLimit(p, u).Duration()
	if u.Step != JoinNode || !u.Object.NeverHealthy() {
		return limit
	}

	for _, check := range p.Tree.HealthChecksOf(u.Object) {
		limit = max(limit, tree.Timeout(check.Find("spec"), "checks", "nodeStartupTimeout"))
	}
	return limit
}

func defaultProvisioningLimit(p *Pool, u Unmet) limits.Limit {
	m := u.Object
	newInstance := u.Step == CreateInstance && !m.HasJoined()
	// A NodePool's nodes also wait for their hosted control plane.
	awaitsNetwork := u.Step == JoinNode && (m.HasNode() || p.Tree.IsNodePool())

	switch {
	case u.Condition.Type == "":
		return limits.SilentMachine
	case newInstance && p.Tree.IsBareMetal():
		return limits.BareMetal
	case newInstance && p.Tree.DuringClusterStartup(m.CreatedAt):
		return limits.NewCluster
	case awaitsNetwork && p.Tree.DuringClusterStartup(u.Condition.Changed):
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
	if p.Tree.Strategy == tree.InPlace && p.Tree.Work == tree.Rollout {
		return true
	}
	return m.Condition("Updating").True()
}

// terminalFailure returns the step of a Machine or pool whose failure no controller retries.
func terminalFailure(p *Pool, o *tree.Object) (Unmet, bool) {
	c, failed := conditions.TerminalFailure(o.Object)
	if !failed {
		return Unmet{}, false
	}

	u := Unmet{Step: CreateInstance, Object: o, Condition: c, State: Overdue, IsTerminalFailure: true}
	_, configFailed := chain.FailureOf(o.BootstrapConfig)
	if configFailed || strings.Contains(c.Message, "referenced resource bootstrap.") {
		u.Step = BootstrapData
	}

	links := p.ChainReader().ChainOf(responsibleObject(o, u.Step), time.Time{})
	switch {
	case chain.CauseIsAtLeast(links, chain.ReportsDetails):
		u.Causes = links
	case o.Condition("NodeHealthy").True():
		u.Situation = HealthyMachineWithOldFailure
	case o == p.Tree.Pool && providerHasRecovered(p):
		u.Situation = HealthyPoolWithOldFailure
	}
	return u, true
}

// providerHasRecovered reports whether a MachinePool is available, and its provider reports no problem.
func providerHasRecovered(p *Pool) bool {
	if p.Tree.Infrastructure == nil || p.Tree.Availability != tree.Available {
		return false
	}
	return p.Tree.Infrastructure.HasStatus() && len(p.ChainReader().ChainOf(p.Tree.Infrastructure, p.ChainReader().EventRetentionStart())) == 0
}

// neverReconciled reports whether no controller has written a Machine's status. A dump may merely have
// had its statuses removed, so the pool must also count as many unavailable machines as there are
// Machines without a status.
func neverReconciled(p *Pool, m *tree.Object) bool {
	if m.HasStatus() || m.CreatedAt.IsZero() {
		return false
	}
	if !tree.KnownGreater(p.Tree.Counts.Total, p.Tree.Counts.Available) {
		return false
	}

	withoutStatus := len(p.Tree.Machines) - len(lists.Filter(p.Tree.Machines, (*tree.Object).HasStatus))
	return withoutStatus <= *p.Tree.Counts.Total-*p.Tree.Counts.Available
}

// silentMachine returns the unmet step of a Machine that no controller has reconciled.
func silentMachine(p *Pool, m *tree.Object) Unmet {
	silence := p.ChainReader().NoReasonLink(m)
	return Unmet{
		Step:      CreateMachine,
		Object:    m,
		Condition: tree.Condition{Reason: silence.Reason, Message: silence.Message, Value: m.Get("metadata", "creationTimestamp")},
		Since:     m.CreatedAt,
		Kind:      Stalled,
		Situation: ControllerReportsNothing,
	}.withLimit(p.Clock, limits.SilentMachine.Duration())
}
