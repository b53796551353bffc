// Package text writes the sentences about an assessed pool: the summary, the headline, the advice and
// what happens next. It decides neither the health nor the cause.
package text

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/cause"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Placeholders in advice, which expandPlaceholders fills in, so that advice says exactly where to look.
const (
	// logsPlaceholder is the command that shows the logs of the responsible controller.
	logsPlaceholder = "{logs}"
	// coreLogsPlaceholder is the same for Cluster API itself.
	coreLogsPlaceholder = "{core logs}"
	clusterPlaceholder  = "{cluster}"
	// subjectPlaceholder is "the pool" or, in the report of a cluster without pools, that cluster.
	subjectPlaceholder = "{subject}"
	// hostPlaceholder names the instance of the Machine.
	hostPlaceholder = "{host}"
	// nodePlaceholder narrows a list of pods to the Node of the Machine.
	nodePlaceholder = "{node}"
	// timeoutPlaceholder is the field that limits a step of a deletion.
	timeoutPlaceholder = "{timeout}"
	// raiseStartupPlaceholder says how a new machine gets more time from its health check.
	raiseStartupPlaceholder = "{raise startup}"
)

const (
	fixCondition        = "fix what the condition reports, and read the logs of the controller that writes it" + logsPlaceholder
	readLogs            = "check that " + subjectPlaceholder + "'s controllers are running, and read their logs" + logsPlaceholder
	checkController     = "check that the object's controller is running, and read the controller's logs"
	findNodes           = "some machines have no ready Node: check their console and kubelet logs; to find them, run in the workload cluster: kubectl get nodes"
	timeoutHint         = "; to limit the wait, set " + timeoutPlaceholder
	joinedWithoutConfig = "the machine has joined, but is not available until its bootstrap config is ready: check the bootstrap config and the bootstrap provider's logs" + logsPlaceholder
	failedBoot          = "the boot did not succeed: check the console and bootstrap logs on " + hostPlaceholder + " (/var/log/cloud-init-output.log, journalctl -u kubelet)"
)

var stepAdvice = map[steps.Step]string{
	steps.Unpause:           "remove the annotation " + wellknown.PausedAnnotation + " to let the controller continue",
	steps.ApplyClass:        "fix the error in the Cluster's TopologyReconciled condition; the topology controller retries automatically",
	steps.LifecycleHooks:    "the upgrade continues when the lifecycle hook stops blocking: check the Runtime Extension or annotation that the message names",
	steps.OperatorReconcile: "fix the error that the HyperShift operator reports; until then, the operator does not reconcile the pool",
	steps.ObserveEdit:       checkController + logsPlaceholder,
	steps.UpdateMachines:    "the update extension failed or is blocking the rollout: check the extension, and the logs of Cluster API" + logsPlaceholder,

	steps.ClusterInfrastructure:  "no machine starts before the cluster's infrastructure is ready: check the Cluster's infrastructure object and the provider's logs" + logsPlaceholder,
	steps.InitializeControlPlane: "no worker starts before the control plane is initialized: check the control plane and its provider's logs" + logsPlaceholder,
	steps.CreateMachine:          "no Machine can be created: check the templates that the pool names, and the logs of its controller" + logsPlaceholder,
	steps.BootstrapData:          "the machine is waiting for bootstrap data: check its bootstrap config and the bootstrap provider's logs" + logsPlaceholder,
	steps.CreateInstance:         "the provider has not provisioned the machine: check the infrastructure object and the provider's logs" + logsPlaceholder,
	steps.ServePayload:           "new machines cannot boot without the payload: fix what the condition reports",
	steps.FetchIgnition:          "check the instances' console logs, then DNS, routes, firewalls and proxies between them and the ignition endpoint",
	steps.JoinNode:               "the machine has no healthy node: check the console and kubelet logs on " + hostPlaceholder,
	steps.MachineConditions:      fixCondition,
	steps.Remediate:              "the pool continues once the unhealthy machine has been replaced",

	steps.DeletionHooks:    "check the controller that set the deletion hook, which must remove the hook's annotation from the Machine",
	steps.Drain:            "the drain continues once the node's pods are gone: check the pods that remain, and their PodDisruptionBudgets" + timeoutHint,
	steps.DetachVolumes:    "deletion continues once the volumes are detached: check the node's VolumeAttachments and the CSI driver" + timeoutHint,
	steps.DeleteInstance:   "the provider has not deleted the machine: check the infrastructure object and the provider's logs" + logsPlaceholder,
	steps.DeleteNode:       "Cluster API cannot delete the Node: check that the workload cluster's API server answers",
	steps.RemoveFinalizers: "removing a finalizer by hand can leave an instance running, so read the logs of the controller that owns it" + logsPlaceholder,

	steps.PoolConditions:   fixCondition,
	steps.CountMachines:    readLogs,
	steps.RecordCompletion: readLogs,
}

// situationAdvice replaces the advice of the step.
var situationAdvice = map[steps.Situation]string{
	steps.ControllerReportsNothing: readLogs,
	steps.OperatorReportsNothing:   "read the HyperShift operator's logs" + logsPlaceholder,
	steps.HostedClusterPaused:      "end the pause of the HostedCluster (spec.pausedUntil); if someone paused its Cluster object directly, end that pause instead",
	steps.PreflightCheck:           "fix what the preflight check reports; no machine is added or removed until the check passes",
	steps.VersionSkew: "no machine is added until the pool's version fits the control plane's: " +
		"upgrade the control plane first, or give the pool a version that Cluster API's preflight check allows",
	steps.UnhealthyControlPlane: "no member is added or removed until all are healthy: check the etcd and control plane pods, " +
		"and that the management cluster reaches the API server; in the workload cluster: kubectl get pods -n kube-system",
	steps.ControlPlaneLooksStable: "the control plane reports no problem: check that its status.version is set and equals its spec.version; " +
		"to skip the preflight check, set the annotation machineset.cluster.x-k8s.io/skip-preflight-checks: ControlPlaneIsStable",
	steps.SelectorMismatch:             "the MachineSet keeps creating replacements for Machines that it does not select: restore their labels, and stop whatever changes them",
	steps.ProviderFailure:              "the provider reports a failure: check the conditions of this object and the provider's logs" + logsPlaceholder,
	steps.HealthyMachineWithOldFailure: "the Machine's Node is healthy, but the failure is terminal and is never cleared: delete the Machine so that it is replaced",

	steps.FirstControlPlaneMachine: "the control plane has never answered: check the console and bootstrap logs (cloud-init, kubeadm init) on " + hostPlaceholder +
		", and check that the control plane endpoint reaches that host",
	steps.NodeNeverJoined: "check the console and bootstrap logs on " + hostPlaceholder + "; if the node has joined, compare its spec.providerID with the Machine's: " +
		"the cloud controller manager or the kubelet sets the Node's ID",
	steps.NodeLacksProviderID: "a Node gets its provider ID from the cloud controller manager, or else from the kubelet's --provider-id. " +
		"Check that the cloud controller manager is running, and read its logs to see whether it reaches the provider's API; in the workload cluster: kubectl get pods -A",
	steps.NodeHasOtherProviderID: "make the cloud controller manager, or the kubelet's --provider-id, give Nodes the ID in the Machine's format; " +
		"then delete the Machine, because the ID of an existing Node cannot change",
	steps.InPlaceDrain: "an in-place update retries its drain for ever, whatever spec.nodeDrainTimeout says: " +
		"check the Node's pods and their PodDisruptionBudgets; in the hosted cluster: kubectl get pdb -A",
	steps.InstancesWithoutNodes: "check the instances' console and bootstrap logs; if their nodes have joined, " +
		"compare spec.providerID of each with the pool's spec.providerIDList",
	steps.RemediationLoop: "read the console and bootstrap logs on " + hostPlaceholder + " before the machine is deleted; " +
		"if machines are merely slow, " + raiseStartupPlaceholder,
	steps.UnhealthyControlPlaneMember: "check that component's pod and the kubelet on the machine's node, and that the management cluster reaches the API server",

	steps.ControlPlaneHook:           "the control plane provider removes its own hook once the member has left the cluster: check etcd and the provider's logs" + logsPlaceholder,
	steps.AwaitsBareMetalHostRelease: stepAdvice[steps.DeleteInstance],
	steps.DrainOfDeadNode:            "the Node is unhealthy or unreachable, so its pods may never terminate: check the kubelet on " + hostPlaceholder + timeoutHint,
	steps.OverdueDeletion:            "add the pool's Machines to the input, or run explain against the cluster, to see what blocks the deletion",
}

// Advice returns what the user should do about a pool's diagnosis. d.Unmet is the step that is blamed,
// and d.Chain lists what objects report about it, the root cause first.
func Advice(in cause.Input, d cause.Diagnosis) []string {
	switch {
	case d.Unmet != nil:
		return append(adviceForFailure(in.Tree, d), adviceForHealthCheck(in.Tree, d)...)
	case d.Health == cause.Suspended:
		return adviceForHolds(in.Holds, d.FailingPool)
	case d.Health == cause.Unknown:
		return adviceForUnknown(in.Tree, d)
	}

	if conflict := replicasConflict(in.Tree); conflict != "" && isScaling(in, d.Health) {
		return []string{conflict}
	}
	return nil
}

// adviceForFailure returns the fix for the error, if its message is a known symptom, and then the
// advice on where to look.
func adviceForFailure(t *tree.Tree, d cause.Diagnosis) []string {
	fix := expandPlaceholders(t, *d.Unmet, symptomOf(d).Fix)
	if d.Chain[0].Reason == chain.PoolExhausted {
		return []string{fix} // no log tells more
	}
	if d.ExternalCause != nil {
		return []string{cmp.Or(fix, adviceForExternalCause(t, d.Chain[0]))}
	}

	advice := adviceForStep(t, d)
	if d.Unmet.Situation == steps.RemediationLoop && lacksNetwork(*d.Unmet) {
		fix = expandPlaceholders(t, *d.Unmet, repairNetwork(t))
	}

	// Skip the fix if the step's advice already contains its first clause, as the advice for an
	// exceeded quota does.
	action, _, _ := strings.Cut(fix, ";")
	if fix == "" || strings.Contains(advice[0], action) {
		return advice
	}
	if d.Unmet.Step == steps.Drain && remedyTemplate(t, *d.Unmet) != "" {
		return append(advice, fix) // the obstacle of a drain is more specific than the kind of error
	}
	return slices.Insert(advice, 0, fix)
}

func adviceForHealthCheck(t *tree.Tree, d cause.Diagnosis) []string {
	if t.IsControlPlane() {
		return nil // deleting a member can cost etcd its quorum
	}
	if !slices.ContainsFunc(d.OtherFailures, func(l chain.Link) bool { return l.Reason == "TooManyUnhealthy" }) {
		return nil
	}
	return []string{"too many machines are unhealthy for the health check to replace any: once their common cause is fixed, delete the Machines that stay down"}
}

func adviceForStep(t *tree.Tree, d cause.Diagnosis) []string {
	causeAdvice := []string{adviceForCause(t, *d.Unmet, d.StepCause)}
	infrastructureAdvice := adviceForMissingInfrastructure(t, d.OtherFailures)

	// If the cluster's infrastructure object is missing during a deletion, it was probably deleted too
	// early, so that advice goes first. At other times the dump probably just lacks it.
	if steps.IsDeletion(d.Unmet.Step) {
		return slices.Concat(infrastructureAdvice, causeAdvice)
	}
	return slices.Concat(causeAdvice, infrastructureAdvice[:min(len(infrastructureAdvice), 1)])
}

func adviceForExternalCause(t *tree.Tree, link chain.Link) string {
	switch {
	case link.Reason == cause.InfrastructureDeleted:
		return restoreInfrastructure(t)
	case reportsControlPlane(link):
		return adviceForControlPlane(t, link)
	case link.Object == t.Pool.Object:
		return strings.ReplaceAll(fixCondition, logsPlaceholder, logsOf(t, link.Object.Reference()))
	case link.Object.GroupKind() == tree.DeploymentKind:
		return "repair " + kindAndName(link.Object) + " first; to see why it is down, describe its pods: kubectl describe pods -n " + link.Object.Namespace + " " + link.Object.Name
	}
	return "repair " + kindAndName(link.Object) + " first; " + subjectOf(t) + " then continues by itself"
}

func adviceForMissingInfrastructure(t *tree.Tree, otherFailures []chain.Link) []string {
	if !slices.ContainsFunc(otherFailures, func(l chain.Link) bool { return l.Reason == cause.InfrastructureNotFound }) {
		return nil
	}

	ref := t.ClusterInfrastructureReference()
	return []string{
		"check that the cluster's " + ref.Kind + " still exists: kubectl get " + strings.ToLower(ref.Kind) + " " + ref.Name + " -n " + ref.Namespace,
		"if it was deleted, " + restoreInfrastructure(t),
	}
}

func restoreInfrastructure(t *tree.Tree) string {
	ref := t.ClusterInfrastructureReference()
	return "restore " + ref.Kind + " " + ref.Name + "; to finish a deletion without that object, delete the instances at the provider, and then remove the finalizers of their infrastructure machines"
}

func adviceForCause(t *tree.Tree, u steps.Unmet, link chain.Link) string {
	u = refineStepByCause(t, u, link)
	advice := AdviceTemplate(t, u)
	isDefaultAdvice := advice == stepAdvice[u.Step]
	causeIsOtherObject := link.Object != u.Object.Object && link.Object.Kind != "Node"

	hasOwnAdvice := u.IsTerminalFailure || u.Remedy != "" || u.Situation != steps.NoSituation

	switch {
	case hasOwnAdvice:
		// Keep it, whatever the cause.
	case link.Reason == "Paused":
		advice = stepAdvice[steps.Unpause]
	case steps.IsDeletion(u.Step):
		// The advice for a deletion depends only on its step.
	case u.Step == steps.ClusterInfrastructure && hasTerminalFailure(link.Object):
		advice = "the failure is terminal: fix the cause, then remove failureReason and failureMessage from " + kindAndName(link.Object) +
			" and its Cluster, with kubectl edit --subresource=status"
	case isDefaultAdvice && causeIsOtherObject:
		advice = "check " + kindAndName(link.Object) + " and the logs of its controller" + logsPlaceholder
	}
	return expandPlaceholders(t, u, advice)
}

func hasTerminalFailure(o *model.Object) bool {
	_, failed := conditions.TerminalFailure(o)
	return failed
}

// StepAdvice returns the advice for an unmet step.
func StepAdvice(t *tree.Tree, u steps.Unmet) string {
	return expandPlaceholders(t, u, AdviceTemplate(t, u))
}

// Remedy returns the advice for a step's special situation, or "" if the default advice applies.
func Remedy(t *tree.Tree, u steps.Unmet) string {
	return expandPlaceholders(t, u, remedyTemplate(t, u))
}

// AdviceTemplate is StepAdvice with its placeholders, and so is equal for machines with the same problem.
func AdviceTemplate(t *tree.Tree, u steps.Unmet) string {
	if remedy := remedyTemplate(t, u); remedy != "" {
		return remedy
	}

	switch {
	case lacksNetwork(u):
		return repairNetwork(t)
	case lacksAgent(u):
		return "add an Agent that is approved, validated and unbound, or change the agentLabelSelector so that one matches: kubectl get agents -A --show-labels"
	case instanceIsLost(t, u):
		return replaceLostInstance(t, u.Object)
	case u.IsTerminalFailure && u.Object.IsMachine(), neverRetried(t, u):
		return "the failure is terminal: fix the cause, then delete the Machine so that it is replaced"
	case u.IsTerminalFailure:
		return "the failure is terminal: fix the cause, then check the controller's logs" + logsPlaceholder
	case u.Step == steps.CreateInstance && NamesQuota(u.Cause().Message):
		return "raise the quota or free up capacity; the provider retries automatically"
	case bootFailed(u):
		return failedBoot
	case u.Step == steps.BootstrapData && u.Object.HasNode():
		return joinedWithoutConfig
	case apiServerNeverAnswered(t, u):
		return situationAdvice[steps.FirstControlPlaneMachine]
	case lacksNodesByPoolStatus(t, u):
		return findNodes
	}
	return stepAdvice[u.Step]
}

// remedyTemplate returns the advice for a step's special situation, with its placeholders, or "".
func remedyTemplate(t *tree.Tree, u steps.Unmet) string {
	switch {
	case u.Remedy != "":
		return u.Remedy
	case adviceForMembersWithoutPods(t, u) != "":
		return adviceForMembersWithoutPods(t, u)
	case u.Situation == steps.NoSituation && u.Step == steps.Drain:
		return adviceForDrain(conditions.ParseDrainMessage(u.Condition.Message))
	case u.Situation == steps.UnhealthyControlPlaneMember && lacksStaticPod(u):
		return "that component's pod was never started, or has been removed: check its manifest in /etc/kubernetes/manifests, " +
			"and the bootstrap and kubelet logs on " + hostPlaceholder
	case u.Situation == steps.UnhealthyControlPlaneMember && staticPod(u) != "":
		return "check the flags, files and mounts that the spec gives that component's pod, and read its log with crictl on the host " +
			"or in the workload cluster: kubectl logs -n kube-system " + staticPod(u)
	case u.Situation == steps.UnhealthyControlPlaneMember && u.Condition.Status == "Unknown":
		return "the controller cannot inspect that component: check its pod and the kubelet, and that the kubeconfig in Secret " + clusterPlaceholder +
			"-kubeconfig reaches the API server; the error is in the controller's logs" + logsPlaceholder
	case u.Situation == steps.RemediationLoop && u.Cause().Significance == chain.ReportsError:
		return "fix what the error reports, or each replacement fails in the same way; the provider's logs have more" + logsPlaceholder
	case u.Situation == steps.InPlaceStall:
		return "a machine-config-daemon pod updates each Node after its drain: check that pod and, if the Node is cordoned, its PodDisruptionBudgets; " +
			"in the hosted cluster: kubectl get pods -n " + t.Pool.Name + "-upgrade -o wide"
	case u.Situation == steps.AwaitsHostedCluster:
		return "check the conditions of HostedCluster " + t.Pool.Find("spec", "clusterName").Text() + ", which must provide what the NodePool waits for"
	case u.Situation == steps.ControlPlaneNotInInput:
		return "the pool waits for its control plane, which the input lacks; add the control plane, its Machines and the Cluster to the input, or read the cluster: " +
			"kubectl rollout-pin explain cluster/" + t.Pool.Find("spec", "clusterName").Text() + " -n " + t.Pool.Namespace
	case u.Situation == steps.HealthyPoolWithOldFailure:
		return "the pool's machines are available and " + kindAndName(t.Infrastructure.Object) + " reports no failure, but Cluster API never clears an old failure; " +
			"remove failureReason and failureMessage: kubectl edit machinepools.cluster.x-k8s.io " + t.Pool.Name + " -n " + t.Pool.Namespace + " --subresource=status"
	case u.Situation == steps.ClusterPausedInDeletion:
		return "set spec.paused of Cluster " + u.Object.Name + " to false; the deletion then continues"
	}
	return situationAdvice[u.Situation]
}

func adviceForHolds(holds []steps.Hold, failingPool *model.Object) []string {
	advice := lists.Distinct(lists.Map(holds, func(h steps.Hold) string { return h.Advice }))
	if failingPool != nil {
		advice = slices.Insert(advice, 0, "repair "+kindAndName(failingPool)+", which this pool waits for")
	}
	return advice
}

func adviceForUnknown(t *tree.Tree, d cause.Diagnosis) []string {
	switch link := d.Chain[0]; {
	case link.Reason == steps.EditNotObserved && t.ObjectFor(link.Object).HasUndatedScaling():
		return []string{"the pool may have just been scaled, for which Kubernetes records no time; if nothing changes within a minute, check that its controller is running" + logsOf(t, link.Object.Reference())}
	case link.Reason == steps.EditNotObserved:
		return []string{"the input does not say when the edit was made: add --show-managed-fields to kubectl get, or check that the pool's controller is running" + logsOf(t, link.Object.Reference())}
	case link.Reason == steps.NodesMissing:
		return []string{
			"to see how long the Nodes have been missing, run explain against the cluster, or add --show-managed-fields to kubectl get",
			"if the pool has not just been changed, " + situationAdvice[steps.InstancesWithoutNodes],
		}
	case link.Reason == cause.StatusIncomplete:
		return []string{"add the pool's Machines to the input, or run explain against the cluster"}
	case !d.Since.IsZero():
		return []string{checkController + logsOf(t, link.Object.Reference())}
	}
	return nil
}

func kindAndName(o *model.Object) string { return o.Kind + " " + o.Name }
