package text

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
)

// StepAdvice returns the advice for an unfinished step of a rollout. The most specific source wins:
//
//  1. The step's own Remedy, or the advice for its special case, such as a remediation loop.
//  2. The advice for a recognized cause, such as a missing network plugin.
//  3. The default for the step.
func StepAdvice(t *tree.Tree, unmet steps.Unmet) string {
	return expandPlaceholders(t, unmet, AdviceTemplate(t, unmet))
}

// Remedy returns the advice for a step's special case, or "" if the default advice applies.
func Remedy(t *tree.Tree, unmet steps.Unmet) string {
	return expandPlaceholders(t, unmet, remedyTemplate(t, unmet))
}

// AdviceTemplate is StepAdvice before placeholders such as {host} are filled in. It is equal for machines
// with the same problem, so they can share one line.
func AdviceTemplate(t *tree.Tree, unmet steps.Unmet) string {
	if remedy := remedyTemplate(t, unmet); remedy != "" {
		return remedy
	}

	switch {
	case lacksNetwork(unmet):
		return repairNetwork(t)
	case lacksAgent(unmet):
		return "add an Agent that is approved, validated and unbound, or change the agentLabelSelector so that one matches: " +
			shell.Command("kubectl get agents -A --show-labels") + model.ContextFlag(t.Pool.Object)
	case instanceIsLost(t, unmet):
		return replaceLostInstance(t, unmet)
	case unmet.IsTerminalFailure && unmet.Object.IsMachine(), neverRetried(t, unmet):
		return "the failure is terminal: fix the cause" + clauseToReplaceMachine(t, unmet)
	case unmet.IsTerminalFailure:
		return "the failure is terminal: fix the cause, then check the controller's logs" + logsPlaceholder
	case unmet.Step == steps.CreateInstance && NamesQuota(unmet.RootCause().Message):
		return "raise the quota or free up capacity"
	case bootFailed(unmet):
		return failedBoot
	case unmet.Step == steps.BootstrapData && unmet.Object.HasNode():
		return joinedWithoutConfig
	case apiServerNeverAnswered(t, unmet):
		return specialCaseAdvice[steps.FirstControlPlaneMachine]
	case lacksNodesByPoolStatus(t, unmet):
		return findNodes
	}
	return stepAdvice[unmet.Step]
}

// remedyTemplate returns the advice for a step's special case, with its placeholders, or "".
func remedyTemplate(t *tree.Tree, unmet steps.Unmet) string {
	switch {
	case unmet.Remedy != "":
		return unmet.Remedy
	case adviceForMembersWithoutPods(t, unmet) != "":
		return adviceForMembersWithoutPods(t, unmet)
	case unmet.Condition.ApplyState() >= provider.ApplyBlocked:
		return adviceForFailedApply(t, unmet)
	case unmet.SpecialCase == steps.NoSpecialCase && unmet.Step == steps.Drain:
		return adviceForDrain(conditions.ParseDrainMessage(unmet.Condition.Message))
	case unmet.SpecialCase == steps.UnhealthyControlPlaneMember:
		return adviceForMemberPod(unmet)
	case unmet.SpecialCase == steps.RemediationLoop && unmet.RootCause().Significance == chain.ReportsError:
		return "fix what the error reports, or each replacement fails in the same way; the provider's logs have more" + logsPlaceholder
	case unmet.SpecialCase == steps.NodeNeverJoined && t.IsNodePool() && t.Pool.Condition("ReachedIgnitionEndpoint").True():
		return specialCaseAdvice[steps.NodeNeverJoined] + ". If the kubelet's certificate request is pending, read the log of the Deployment machine-approver " +
			"in the namespace of the hosted control plane; to list the requests, run in the hosted cluster: kubectl get csr"
	case unmet.SpecialCase == steps.HealthyMachineWithOldFailure:
		return "the Machine's Node is healthy, but the failure is terminal and is never cleared" + deletionClauseIfSafe(t, unmet, ": delete the Machine so that it is replaced")
	case unmet.SpecialCase == steps.NodeHasOtherProviderID:
		return "make the cloud controller manager, or the kubelet's --provider-id, give Nodes the ID in the Machine's format" +
			deletionClauseIfSafe(t, unmet, "; then delete the Machine, because the ID of an existing Node cannot change")
	case unmet.SpecialCase == steps.ControlPlaneHook:
		return adviceForControlPlaneHook(t, unmet.Object)
	case unmet.SpecialCase == steps.VersionSkew:
		return "no machine is added until the pool's version fits the control plane's: " + fitVersions(t)
	case unmet.SpecialCase == steps.InPlaceStall:
		return "a machine-config-daemon pod updates each Node after its drain: check that pod and, if the Node is cordoned, its PodDisruptionBudgets; " +
			"if there is no such pod, read the log of the Deployment hosted-cluster-config-operator in the namespace of the hosted control plane; " +
			"to list the pods, run in the hosted cluster: " + shell.Command("kubectl get pods -n %s-upgrade -o wide", t.Pool.Name)
	case unmet.SpecialCase == steps.AwaitsHostedCluster:
		return "check the conditions of HostedCluster " + t.Pool.Find("spec", "clusterName").Text() + ", which must provide what the NodePool waits for"
	case unmet.SpecialCase == steps.AwaitsControlPlaneUpgrade && t.IsMachinePool():
		return "look at the update of " + kindAndName(t.ControlPlane.Object) + " in the cloud; the provider retries the pool by itself"
	case unmet.SpecialCase == steps.AwaitsControlPlaneUpgrade:
		return "check the conditions of HostedCluster " + t.Pool.Find("spec", "clusterName").Text() + " to see why its upgrade does not finish; the NodePool then continues by itself"
	case unmet.SpecialCase == steps.ControlPlaneNotInInput:
		return "the pool waits for its control plane, which the input lacks; add the control plane, its Machines and the Cluster to the input, or read the cluster: " +
			shell.Command("kubectl rollout-pin explain cluster/%s -n %s", t.Pool.Find("spec", "clusterName").Text(), t.Pool.Namespace) + model.ContextFlag(t.Pool.Object)
	case unmet.SpecialCase == steps.HealthyPoolWithOldFailure:
		return "the pool's machines are available and " + kindAndName(t.Infrastructure.Object) + " reports no failure, but Cluster API never clears an old failure; " +
			"remove failureReason and failureMessage: " +
			shell.Command("kubectl edit machinepools.cluster.x-k8s.io %s -n %s --subresource=status", t.Pool.Name, t.Pool.Namespace) + model.ContextFlag(t.Pool.Object)
	case unmet.SpecialCase == steps.ClusterPausedInDeletion:
		return "set spec.paused of Cluster " + unmet.Object.Name + " to false; the deletion then continues"
	}
	return specialCaseAdvice[unmet.SpecialCase]
}
