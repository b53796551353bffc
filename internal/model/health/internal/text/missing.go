package text

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/cause"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/tree"
)

// subject is the Machine at a step or, if only the pool reports it, "a machine".
const subject = "{machine}"

// missingAtStep has a sentence for each step, which holds whether or not it is late.
var missingAtStep = map[steps.Step]string{
	steps.Unpause:        "a pause holds the pool",
	steps.ApplyClass:     "the Cluster's topology is not applied",
	steps.LifecycleHooks: "a lifecycle hook holds the Cluster's topology",
	steps.OperatorPass:   "the operator does not finish reconciling the NodePool",
	steps.ObserveEdit:    "the latest edit has not reached the pool",
	steps.UpdateMachines: "the update of the machines is held up",

	steps.ClusterInfrastructure:  "the cluster's infrastructure is not ready",
	steps.InitializeControlPlane: "the control plane has not come up",
	steps.CreateMachine:          "the pool cannot add a machine",
	steps.BootstrapData:          subject + " has no bootstrap data",
	steps.CreateInstance:         subject + " has no ready instance",
	steps.ServePayload:           "new machines have no ignition payload to boot from",
	steps.FetchIgnition:          "new machines have not fetched their configuration",
	steps.JoinNode:               subject + " has no healthy Node",
	steps.MachineConditions:      subject + " has joined, but is not in order",
	steps.Remediate:              subject + " is unhealthy, and has not been replaced",

	steps.DeletionHooks:    "a hook holds the deletion of " + subject,
	steps.Drain:            subject + " is still being drained",
	steps.DetachVolumes:    subject + " waits for its volumes to detach",
	steps.DeleteInstance:   subject + " waits for its instance to be deleted",
	steps.DeleteNode:       subject + " waits for its Node to be deleted",
	steps.RemoveFinalizers: "the deletion waits for a finalizer",

	steps.PoolConditions:   "the pool's own status reports an open condition",
	steps.CountMachines:    "the pool does not advance",
	steps.RecordCompletion: "the rollout is not recorded as complete",
}

// missingInSituation replaces the sentence of the step.
var missingInSituation = map[steps.Situation]string{
	steps.AwaitsHostedCluster:      "the NodePool waits for its HostedCluster",
	steps.PreflightCheck:           "a preflight check keeps the pool from adding or removing a machine",
	steps.UnhealthyControlPlane:    "the control plane has a member that is not healthy",
	steps.ControlPlaneNotInInput:   "the pool waits for its control plane",
	steps.ControlPlaneLooksStable:  "the pool waits for a control plane that reports no problem",
	steps.SelectorMismatch:         "a MachineSet does not select its own Machines",
	steps.ProviderFailure:          "the provider reports a failure",
	steps.LeftoverFailure:          subject + " works, but keeps an old failure",
	steps.LeftoverPoolFailure:      "the pool works, but keeps an old failure",
	steps.FirstControlPlaneMachine: subject + " runs, but the cluster's API server has not answered",
	steps.NodeNeverJoined:          subject + " has an instance, but no Node",
	steps.NodeLacksProviderID:      "the Node of " + subject + " has joined without a provider ID",
	steps.NodeHasOtherProviderID:   "the Node of " + subject + " has joined with another provider ID",
	steps.UnhealthyMember:          "a control plane component on " + subject + " is not healthy",
	steps.OverdueDeletion:          subject + " is still being deleted",
}

func whatIsMissing(t *tree.Tree, u steps.Unmet) string {
	sentence := missingAtStep[u.Step]
	switch {
	case u.Condition.Reason == "ConnectionDown":
		sentence = "the health of the Nodes is unknown"
	case missingInSituation[u.Situation] != "":
		sentence = missingInSituation[u.Situation]
	case u.Cause().Reason == "CountersDisagree":
		sentence = "the machines are ready, but the pool does not count them"
	case u.Terminal:
		sentence = name(u.Object.Object) + " has a terminal failure"
	case u.Step == steps.BootstrapData && u.Object.HasNode():
		sentence = "the bootstrap config of " + subject + " is not ready"
	case u.Step == steps.BootstrapData && !u.Object.IsMachine():
		sentence = "new machines get no bootstrap data"
	case u.Step == steps.CreateInstance && t.ProviderManaged() && t.IsOwner(u.Object):
		sentence = "the pool is not ready at the provider"
	}

	machine := "a machine"
	if u.Object.IsMachine() {
		machine = name(u.Object.Object)
	}
	return strings.ReplaceAll(sentence, subject, machine)
}

// AdviceWhileWaiting is the fix for a step that has time left, or "" if its report names no known cause.
func AdviceWhileWaiting(in cause.Input, d cause.Diagnosis) string {
	u := *d.Unmet
	switch {
	case symptomOf(d).Fix != "", d.Outside != nil, lacksNetwork(u), lacksAgent(u):
	case u.Situation == steps.NodeLacksProviderID, u.Situation == steps.NodeHasOtherProviderID:
	default:
		return ""
	}
	return Advice(in, d)[0]
}
