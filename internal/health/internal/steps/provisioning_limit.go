package steps

import (
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/limits"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/timestamps"
)

// observeProvisioning chooses how long a Machine may wait for its bootstrap data, instance or
// Node. For example, an instance may take 15 minutes after the provider's last progress, but only 2 once
// the provider reports an error. A step that is overdue or failing also gets its causes.
func observeProvisioning(in *Input, unmet Unmet) observation {
	times := provisioningTimes(in, unmet)
	undated := times.lastSuccessAt.IsZero() && !times.hasFault
	givesNoReason := unmet.ReportAs == Stalled
	if givesNoReason && undated {
		return observation{unmet: unmet, limit: noLimit} // without any timestamp, no limit can be applied
	}

	limit := times.limit(provisioningLimit(in, unmet), limits.MachineFault)
	if times.hasFault {
		return observation{unmet: explainProvisioning(in, unmet, times.lastSuccessAt), limit: limit, listedAtOnce: true}
	}

	if unmet.Step == JoinNode && in.Tree.InPlaceUpdate.Machines[unmet.Object.Object].Rebooting {
		unmet.SpecialCase = InPlaceReboot
	}
	explain := func(in *Input, overdue Unmet) Unmet {
		overdue.SpecialCase = NoSpecialCase // No reboot takes that long.
		// Whatever cause is found, an outdated Machine still blocks nothing.
		return withEffectOnPool(explainProvisioning(in, overdue, times.lastSuccessAt))
	}
	return observation{unmet: unmet, limit: limit, explain: explain}
}

// provisioningTimes collects when a step began, last made progress and failed. It begins at the end of
// the previous step or, for a machine that has joined, at the condition's last change.
func provisioningTimes(in *Input, unmet Unmet) stepTimes {
	m := unmet.Object
	// A Machine may have the condition twice: among those of v1beta1 and among those of v1beta2.
	sameType := lists.Filter(m.Conditions(), func(c tree.Condition) bool { return c.Type == unmet.Condition.Type })

	if m.HasJoined() {
		times := newStepTimes(timestamps.Latest(m.CreatedAt, unmet.Condition.Changed))
		times.hasFault = slices.ContainsFunc(sameType, conditions.IsFailure)
		return times
	}

	began := lastStepDoneAt(m)
	if unmet.Step == JoinNode {
		began = timestamps.Latest(began, ignitionFetched(in, m)) // a HyperShift node must first download its configuration
	}
	times := newStepTimes(began)
	// A machine first waits for the cluster's infrastructure and control plane, so those count as progress.
	times.lastProgressAt = in.Tree.ClusterReadyAt()

	// Some providers report errors during a normal boot. Those must not count as failures.
	providerObject := responsibleObject(m, unmet.Step) // the bootstrap configuration or infrastructure machine
	for _, c := range providerObject.AbnormalConditions() {
		if provider.IsRoutineError(c.Type) {
			times.routineReasons = append(times.routineReasons, c.Reason)
		}
	}

	times.observe(m, sameType)
	if unmet.Step != JoinNode { // This step is the provider's work.
		times.observeSubtree(providerObject)
	}
	return times
}

// lastStepDoneAt is when a machine was created or unpaused, or got its bootstrap data or instance.
func lastStepDoneAt(m *tree.Object) time.Time {
	last := timestamps.Latest(m.CreatedAt, unpausedAt(m))
	for _, c := range m.Conditions() {
		switch c.Type {
		case "BootstrapConfigReady", "BootstrapReady", "InfrastructureReady":
			if c.True() {
				last = timestamps.Latest(last, c.Changed)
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
func provisioningLimit(in *Input, unmet Unmet) time.Duration {
	limit := defaultProvisioningLimit(in, unmet).Duration()
	isNodeStartup := unmet.Step == JoinNode && unmet.Object.NeverHealthy()
	if !isNodeStartup {
		return limit
	}

	for _, check := range in.Tree.HealthChecksOf(unmet.Object) {
		limit = max(limit, tree.Timeout(check.Find("spec"), "checks", "nodeStartupTimeout"))
	}
	return limit
}

func defaultProvisioningLimit(in *Input, unmet Unmet) limits.Limit {
	m := unmet.Object
	newInstance := unmet.Step == CreateInstance && !m.HasJoined()
	// In a new cluster, a registered Node waits for the network plugin. A NodePool's machines wait even
	// before they register, for their hosted control plane.
	awaitsNetwork := unmet.Step == JoinNode && (m.HasNode() || in.Tree.IsNodePool())

	switch {
	case !unmet.HasRealCondition(): // no controller has written one
		return limits.SilentMachine
	case newInstance && in.Tree.IsBareMetal():
		return limits.BareMetal
	case newInstance && in.Tree.DuringClusterStartup(m.CreatedAt):
		return limits.NewCluster
	case awaitsNetwork && in.Tree.DuringClusterStartup(unmet.Condition.Changed):
		return limits.NewCluster
	case updatesInPlace(in, m):
		return limits.InPlaceUpdate
	case newInstance:
		return limits.Instance
	case unmet.Step == JoinNode && m.NeverHealthy():
		return limits.Node
	case unmet.Step == BootstrapData:
		return limits.BootstrapData
	}
	return limits.MachineCondition
}

func updatesInPlace(in *Input, m *tree.Object) bool {
	if in.Tree.Strategy == tree.InPlace && in.Tree.IsRollingOut() {
		return true
	}
	return m.Condition("Updating").True()
}
