package text

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// Sentences that several pieces of advice share. Placeholders are filled in later. logsPlaceholder, for
// example, becomes ": kubectl logs -n capv-system deployment/capv-controller-manager".
const (
	fixCondition        = "fix what the condition reports, and read the logs of the controller that writes it" + logsPlaceholder
	readLogs            = "check that " + subjectPlaceholder + "'s controllers are running, and read their logs" + logsPlaceholder
	checkController     = "check that the object's controller is running, and read the controller's logs"
	findNodes           = "some machines have no ready Node: check their console and kubelet logs; to find them, run in the workload cluster: kubectl get nodes"
	joinedWithoutConfig = "the machine has joined, but is not available until its bootstrap config is ready: check the bootstrap config and the bootstrap provider's logs" + logsPlaceholder
	failedBoot          = "the boot did not succeed: check the console and bootstrap logs on " + hostPlaceholder + " (/var/log/cloud-init-output.log, journalctl -u kubelet)"
)

// stepAdvice is the default advice for each step of a rollout that does not finish.
var stepAdvice = map[steps.Step]string{
	steps.Unpause:           "remove the annotation " + wellknown.PausedAnnotation + " to let the controller continue, once the reason for the pause is over",
	steps.ApplyClass:        "fix the error in the Cluster's TopologyReconciled condition; the topology controller retries automatically",
	steps.LifecycleHooks:    "the upgrade continues when the lifecycle hook stops blocking: check the Runtime Extension or annotation that the message names",
	steps.OperatorReconcile: "fix the error that the HyperShift operator reports; until then, the operator does not reconcile the pool",
	steps.ObserveEdit:       checkController + logsPlaceholder,
	steps.UpdateMachines:    "the update extension failed or is blocking the rollout: check the extension, and the logs of Cluster API" + logsPlaceholder,

	steps.ClusterInfrastructure:  "no machine starts before the cluster's infrastructure is ready: check the Cluster's infrastructure object and the provider's logs" + logsPlaceholder,
	steps.InitializeControlPlane: "no worker starts before the control plane is initialized: check the control plane and its provider's logs" + logsPlaceholder,
	steps.CreateMachine:          "no Machine can be created: check the templates that the pool names, and the logs of its controller" + logsPlaceholder,
	steps.BootstrapData:          "the machine is waiting for bootstrap data: check its bootstrap config and the bootstrap provider's logs" + logsPlaceholder,
	steps.CreateInstance:         unprovisionedPlaceholder + ": check the infrastructure object and the provider's logs" + logsPlaceholder,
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

	steps.PoolConditions:       fixCondition,
	steps.ReachDesiredReplicas: readLogs,
	steps.RecordCompletion:     readLogs,
}

// specialCaseAdvice replaces the advice of the step.
var specialCaseAdvice = map[steps.SpecialCase]string{
	steps.ControllerReportsNothing: readLogs,
	steps.OperatorReportsNothing:   "read the HyperShift operator's logs" + logsPlaceholder,
	steps.HostedClusterPaused:      "end the pause of the HostedCluster (spec.pausedUntil); if someone paused its Cluster object directly, end that pause instead",
	steps.PreflightCheck:           "fix what the preflight check reports; no machine is added or removed until the check passes",
	steps.StaleReplicaCount:        "no Node needs repair; Cluster API copies status.replicas from the pool's infrastructure object, so check that object and the logs of its provider",
	steps.WrongKubelet: "the machine image or a bootstrap command installs the kubelet: " +
		"roll out an image or command for the pool's version, or set the pool's version to that of the kubelet",
	steps.UnhealthyControlPlane: "no member is added or removed until all are healthy: check the etcd and control plane pods, " +
		"and that the management cluster reaches the API server; in the workload cluster: kubectl get pods -n kube-system",
	steps.ControlPlaneLooksStable: "the control plane reports no problem: check that its status.version is set and equals its spec.version; " +
		"to skip the preflight check, set the annotation machineset.cluster.x-k8s.io/skip-preflight-checks: ControlPlaneIsStable on the MachineDeployment, but only if no upgrade of the control plane is pending",
	steps.SelectorMismatch: "the MachineSet keeps creating replacements for Machines that it does not select: restore their labels, and stop whatever changes them",
	steps.ProviderFailure:  "the provider reports a failure: check the conditions of this object and the provider's logs" + logsPlaceholder,

	steps.ErrorOfRunningUpdate: "a running update can cause this error, which then stays until the update ends; only the cloud shows its progress",

	steps.FirstControlPlaneMachine: "the control plane has never answered: check the console and bootstrap logs (cloud-init, kubeadm init) on " + hostPlaceholder +
		", and check that the control plane endpoint reaches that host",
	steps.NodeNeverJoined: "check the console and bootstrap logs on " + hostPlaceholder + "; if the node has joined, compare its spec.providerID with the Machine's: " +
		"the cloud controller manager or the kubelet sets the Node's ID",
	steps.NodeLacksProviderID: "a Node gets its provider ID from the cloud controller manager, or else from the kubelet's --provider-id. " +
		"Check that the cloud controller manager is running, and read its logs to see whether it reaches the provider's API; in the workload cluster: kubectl get pods -A",
	steps.InPlaceDrain: "an in-place update retries its drain for ever, whatever spec.nodeDrainTimeout says: " +
		"check the Node's pods and their PodDisruptionBudgets; in the hosted cluster: kubectl get pdb -A",
	steps.InstancesWithoutNodes: "check the instances' console and bootstrap logs; if their nodes have joined, " +
		"compare spec.providerID of each with the pool's spec.providerIDList",
	steps.RemediationLoop: "read the console and bootstrap logs on " + hostPlaceholder + " before the machine is deleted; " +
		"if machines are merely slow, " + raiseStartupPlaceholder,
	steps.UnhealthyControlPlaneMember: "check that component's pod and the kubelet on the machine's node, and that the management cluster reaches the API server",

	steps.AwaitsBareMetalHostRelease: stepAdvice[steps.DeleteInstance],
	steps.DrainOfDeadNode:            "the Node is unhealthy or unreachable, so its pods may never terminate: check the kubelet on " + hostPlaceholder + timeoutHint,
	steps.OverdueDeletion:            "add the pool's Machines to the input, or run explain against the cluster, to see what blocks the deletion",
}
