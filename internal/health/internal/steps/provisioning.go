package steps

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/limits"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// NoProgress is the reason of a step about which no object reports anything.
const NoProgress = "NoProgress"

// machineProvisioning returns what each Machine that is not being deleted still waits for. Cluster API
// brings a Machine up in three steps, and reports each in a condition:
//
//	BootstrapData   BootstrapConfigReady (BootstrapReady in v1beta1)
//	CreateInstance  InfrastructureReady
//	JoinNode        NodeHealthy
//
// Only the first unmet step counts, as the later ones wait for it. In a new cluster, Machines may wait
// for its infrastructure or control plane instead. That prerequisite is then reported as their step.
func machineProvisioning(in *Input, prerequisite observation) []observation {
	var found []observation
	for _, m := range in.Tree.Machines {
		if m.Deleting {
			continue
		}

		pause, skipOtherSteps := pauseOfObject(in, m)
		found = append(found, pause...)
		if skipOtherSteps {
			continue
		}

		found = append(found, blockedRemediationOrUpdate(in, m)...)
		if observed, isUnmet := machineStep(in, m, prerequisite); isUnmet {
			found = append(found, observed)
		}
	}
	return found
}

// machineStep evaluates the first step that a Machine has not completed, if there is one. The step is
// reported as Blocking if a condition says what it waits for, and as Stalled if nothing gives a reason.
func machineStep(in *Input, m *tree.Object, prerequisite observation) (observation, bool) {
	if failure, failed := terminalFailure(in, m); failed {
		return observeEffectOnPool(failure), true
	}
	if neverReconciled(in, m) {
		return observeEffectOnPool(silentMachine(in, m)), true
	}

	step, c := provisioningStep(m)
	if step == NoStep {
		return abnormalConditionStep(in, m)
	}

	unmet := Unmet{Step: step, Object: m, Condition: m.MostSpecific(c), ReportAs: Blocking}
	if c.Type == "" { // It has no such condition.
		unmet.ReportAs = Stalled
		unmet.Condition = tree.Condition{
			Reason:  NoProgress,
			Message: "it is in phase " + m.Phase() + " and has no node",
			Value:   m.Get("status", "phase"),
		}
	}

	if awaitsCluster(unmet, prerequisite.unmet) {
		return observeEffectOnPool(withPrerequisite(unmet, prerequisite)), true
	}
	return observeEffectOnPool(observeProvisioning(in, unmet)), true
}

func observeEffectOnPool(observed observation) observation {
	observed.unmet = withEffectOnPool(observed.unmet)
	return observed
}

// withEffectOnPool sets what a Machine's step means for its pool. A rollout waits for an up-to-date
// Machine, so its problem explains why the pool is not ready. An outdated Machine is replaced anyway, so
// it is merely Unhealthy.
func withEffectOnPool(unmet Unmet) Unmet {
	if !unmet.Object.UpToDate {
		unmet.ReportAs = Unhealthy
		unmet.PoolEffect = BlocksNothing
	}

	unmet.explainsPoolStatus = unmet.PoolEffect != BlocksNothing
	return unmet
}

// provisioningStep returns the first of bootstrap data, instance and Node that a machine lacks, with
// the condition that shows it. Without conditions, it uses the phase.
func provisioningStep(m *tree.Object) (Step, tree.Condition) {
	bootstrap := m.Condition("BootstrapConfigReady", "BootstrapReady")
	instance := m.Condition("InfrastructureReady")
	node := m.Condition("NodeHealthy")

	// A condition with the status Unknown is abnormal, but not False.
	switch {
	case bootstrap.False():
		return BootstrapData, bootstrap
	case m.HasJoined():
		return stepOfJoinedMachine(instance, node)
	case conditions.IsAbnormal(bootstrap) && !instance.True():
		return BootstrapData, bootstrap
	case instance.False(), conditions.IsAbnormal(instance):
		return CreateInstance, instance
	case instance.True() && m.LacksInstance():
		// Metal3 reports Ready while its host is still being imaged. A True condition explains no wait,
		// so quote NodeHealthy, which waits for the provider ID.
		return CreateInstance, m.AbnormalConditions().Get("NodeHealthy")
	}
	return stepByPhase(m.Phase(), bootstrap, instance, node)
}

// stepByPhase decides for a Machine whose conditions show neither missing bootstrap data nor a missing
// instance. It returns a zero condition if only the phase shows the step.
func stepByPhase(phase string, bootstrap, instance, node tree.Condition) (Step, tree.Condition) {
	beforeInstance := phase == "Pending" || phase == "Provisioning"
	switch {
	case phase == "Pending" && !bootstrap.True():
		return BootstrapData, tree.Condition{}
	case beforeInstance && !instance.True():
		return CreateInstance, tree.Condition{}
	case conditions.IsAbnormal(node):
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
	case conditions.IsAbnormal(node):
		return JoinNode, node
	}
	return NoStep, tree.Condition{}
}

// neverReconciled reports whether no controller has written a Machine's status. A dump may merely have
// had its statuses removed, so the pool must also count as many unavailable machines as there are
// Machines without a status.
func neverReconciled(in *Input, m *tree.Object) bool {
	if m.HasStatus() || m.CreatedAt.IsZero() {
		return false
	}
	if !tree.KnownGreater(in.Tree.Counts.Total, in.Tree.Counts.Available) {
		return false
	}

	withoutStatus := len(in.Tree.Machines) - len(lists.Filter(in.Tree.Machines, (*tree.Object).HasStatus))
	return withoutStatus <= *in.Tree.Counts.Total-*in.Tree.Counts.Available
}

// silentMachine returns the unmet step of a Machine that no controller has reconciled.
func silentMachine(in *Input, m *tree.Object) observation {
	silence := in.ChainReader().NoReasonLink(m)
	unmet := Unmet{
		Step:        CreateMachine,
		Object:      m,
		Condition:   tree.Condition{Reason: silence.Reason, Message: silence.Message, Value: m.Get("metadata", "creationTimestamp")},
		Since:       m.CreatedAt,
		ReportAs:    Stalled,
		SpecialCase: ControllerReportsNothing,
	}
	return observation{unmet: unmet, limit: after(limits.SilentMachine.Duration())}
}
