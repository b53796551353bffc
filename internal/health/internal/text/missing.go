package text

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
)

// machinePlaceholder becomes the Machine's name or, if only the pool reports the step, "a machine".
const machinePlaceholder = "{machine}"

// missingAtStep says, for each step (work that a controller must finish), what is missing while it is
// unmet.
var missingAtStep = map[steps.Step]string{
	steps.Unpause:           "a pause stops " + subjectPlaceholder,
	steps.ApplyClass:        "the Cluster's topology is not applied",
	steps.LifecycleHooks:    "a lifecycle hook blocks changes to the Cluster's topology",
	steps.OperatorReconcile: "the HyperShift operator does not finish reconciling the NodePool",
	steps.ObserveEdit:       "the latest edit has not reached " + subjectPlaceholder,
	steps.UpdateMachines:    "the update of the machines is blocked",

	steps.ClusterInfrastructure:  "the cluster's infrastructure is not ready",
	steps.InitializeControlPlane: "the control plane has not come up",
	steps.CreateMachine:          subjectPlaceholder + " cannot add a machine",
	steps.BootstrapData:          machinePlaceholder + " has no bootstrap data",
	steps.CreateInstance:         machinePlaceholder + " has no ready instance",
	steps.ServePayload:           "new machines have no payload to boot from",
	steps.FetchIgnition:          "new machines have not fetched their configuration",
	steps.JoinNode:               machinePlaceholder + " has no healthy Node",
	steps.MachineConditions:      machinePlaceholder + " has joined, but one of its conditions is failing",
	steps.Remediate:              machinePlaceholder + " is unhealthy, and has not been replaced",

	steps.DeletionHooks:    "a hook blocks the deletion of " + machinePlaceholder,
	steps.Drain:            machinePlaceholder + " is still being drained",
	steps.DetachVolumes:    machinePlaceholder + " waits for its volumes to detach",
	steps.DeleteInstance:   machinePlaceholder + " waits for its instance to be deleted",
	steps.DeleteNode:       machinePlaceholder + " waits for its Node to be deleted",
	steps.RemoveFinalizers: "the deletion waits for a finalizer",

	steps.PoolConditions:       "a condition of " + subjectPlaceholder + " reports a problem or unfinished work",
	steps.ReachDesiredReplicas: subjectPlaceholder + " has unfinished work, but shows no progress",
	steps.RecordCompletion:     "the rollout is not recorded as complete",
}

// missingInSpecialCase has the sentences for special cases of a step, which replace that of the step.
var missingInSpecialCase = map[steps.SpecialCase]string{
	steps.AwaitsHostedCluster:          "the NodePool waits for its HostedCluster",
	steps.AwaitsControlPlaneUpgrade:    "the NodePool waits for the upgrade of its control plane",
	steps.StaleReplicaCount:            "the pool's Nodes are ready, but its replica count is out of date",
	steps.WrongKubelet:                 machinePlaceholder + " runs another Kubernetes version than the pool asks for",
	steps.PreflightCheck:               "a preflight check keeps " + subjectPlaceholder + " from adding or removing a machine",
	steps.UnhealthyControlPlane:        "the control plane has a member that is not healthy",
	steps.ControlPlaneNotInInput:       "the pool waits for its control plane",
	steps.ControlPlaneLooksStable:      "the pool waits for a control plane that reports no problem",
	steps.SelectorMismatch:             "a MachineSet does not select its own Machines",
	steps.ProviderFailure:              "the provider reports a failure",
	steps.ErrorOfRunningUpdate:         "the provider reports an error that a running update can cause",
	steps.HealthyMachineWithOldFailure: machinePlaceholder + " works, but its status still reports an old failure",
	steps.HealthyPoolWithOldFailure:    "the pool works, but its status still reports an old failure",
	steps.FirstControlPlaneMachine:     machinePlaceholder + " runs, but the cluster's API server has not answered",
	steps.NodeNeverJoined:              machinePlaceholder + " has an instance, but no Node",
	steps.NodeLacksProviderID:          "the Node of " + machinePlaceholder + " has joined without a provider ID",
	steps.NodeHasOtherProviderID:       "the Node of " + machinePlaceholder + " has joined with another provider ID",
	steps.UnhealthyControlPlaneMember:  "a control plane component on " + machinePlaceholder + " is not healthy",
	steps.InPlaceReboot:                machinePlaceholder + " is probably rebooting for its update in place",
	steps.OverdueDeletion:              machinePlaceholder + " is still being deleted",
}

// whatIsMissing describes an unfinished step in plain words, such as "Machine m has no healthy Node".
func whatIsMissing(t *tree.Tree, unmet steps.Unmet) string {
	sentence := missingAtStep[unmet.Step]
	switch {
	case unmet.Condition.Reason == "ConnectionDown":
		sentence = "the health of the Nodes is unknown"
	case unmet.SpecialCase == steps.AwaitsControlPlaneUpgrade && t.IsMachinePool():
		sentence = "the provider reports an error, as it does until the cloud has updated the control plane"
	case missingInSpecialCase[unmet.SpecialCase] != "":
		sentence = missingInSpecialCase[unmet.SpecialCase]
	case unmet.SpecialCase == steps.InPlaceFailure && t.InPlaceUpdate.FailedNode != "":
		sentence = "the in-place update of Node " + t.InPlaceUpdate.FailedNode + " has failed"
	case unmet.IsNewMachine():
		sentence = machinePlaceholder + " is new, and has no status yet"
	case unmet.RootCause().Reason == "CountersDisagree":
		sentence = "the machines are ready, but " + subjectPlaceholder + " does not count them"
	case unmet.IsTerminalFailure:
		sentence = kindAndName(unmet.Object.Object) + " has a terminal failure"
	case unmet.Step == steps.ReachDesiredReplicas:
		sentence += countsOfStalledPool(t.Counts)
	case unmet.Step == steps.BootstrapData && unmet.Object.HasNode():
		sentence = "the bootstrap config of " + machinePlaceholder + " is not ready"
	case unmet.Step == steps.BootstrapData && !unmet.Object.IsMachine():
		sentence = "new machines get no bootstrap data"
	case unmet.Step == steps.CreateInstance && t.ProviderReplacesInstances() && t.IsPoolLevel(unmet.Object):
		sentence = "the pool is not ready at the provider"
	}

	sentence = strings.ReplaceAll(sentence, subjectPlaceholder, subjectOf(t))

	machine := "a machine"
	if unmet.Object.IsMachine() {
		machine = kindAndName(unmet.Object.Object)
	}
	return strings.ReplaceAll(sentence, machinePlaceholder, machine)
}

// countsOfStalledPool says in parentheses how far a pool got, or returns "" if its counters show no unfinished work.
func countsOfStalledPool(c tree.Counts) string {
	switch {
	case tree.KnownGreater(c.Total, c.UpToDate):
		return " (" + someMachinesAre(*c.UpToDate, *c.Total) + " up to date)"
	case tree.KnownGreater(c.Desired, c.Available):
		return " (" + someMachinesAre(*c.Available, *c.Desired) + " available)"
	}

	return ""
}
