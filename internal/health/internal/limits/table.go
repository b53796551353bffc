package limits

import "time"

// The rows of the table.
const (
	// A machine is created.
	BootstrapData Limit = iota
	Instance
	BareMetal
	Node
	NewCluster
	MachineFault
	RenewedFault
	ChangingWait
	SilentMachine

	// A machine runs.
	MachineCondition
	InPlaceUpdate
	MachineUpdate
	ProviderConditionFault
	ProviderCondition
	Blocked

	// A machine is deleted.
	Hook
	ProviderHook
	Drain
	Deletion
	AfterTimeout
	Finalizers
	ClusterDeletion

	// The cluster.
	ClusterInfrastructure
	InfrastructureFault
	AwaitedControlPlane
	ControlPlane
	AdvancingControlPlane
	ControlPlaneHealth
	Topology
	ClusterFailure

	// The pool as a whole.
	PoolMachines
	Summary
	BareMetalSummary
	RolloutSummary
	PoolCondition

	// A NodePool.
	HostedCluster
	HostedUpgrade
	SilentOperator
	ReconcileError
	Payload
	Ignition
	Completion

	// No single step is overdue.
	UnseenEdit
	UndatedEdit
	NoProgress
	NoProgressWhileFailing
	InvisibleProgress
	InstanceUpdate
	RemediationLoop
	SlowRemediationLoop
)

// table has the time limit of each step of a rollout. A false Stuck fails a pipeline and wakes someone,
// so each limit is longer than the step normally takes.
var table = [...]row{
	BootstrapData: {
		situation: "A new Machine is waiting for its bootstrap data.",
		start:     "the step's last progress",
		duration:  10 * time.Minute,
		reason:    "The bootstrap provider only has to write a Secret, which takes seconds.",
	},
	Instance: {
		situation: "The infrastructure provider is creating an instance, and reports no fault.",
		start:     "the step's last progress",
		duration:  15 * time.Minute,
		reason:    "The cluster autoscaler allows the same time for a new machine by default.",
	},
	BareMetal: {
		situation: "The provider is creating or deleting a bare metal or IBM PowerVS instance, and reports no fault.",
		start:     "the step's last progress",
		duration:  time.Hour,
		reason:    "Inspecting, imaging or wiping a host can take most of an hour.",
	},
	Node: {
		situation:  "A new instance exists, but its Node has not joined the cluster or is not healthy yet.",
		start:      "the end of the previous step",
		duration:   15 * time.Minute,
		adjustment: ", or the startup timeout of the MachineHealthCheck if that is longer",
		reason:     "The cluster autoscaler allows a Node the same time to register.",
	},
	NewCluster: {
		situation: "A Machine is waiting for its instance or its Node during the first 30 minutes of a new cluster.",
		start:     "the step's last progress",
		duration:  30 * time.Minute,
		reason:    "In a new cluster, machine images are still being copied, and Nodes wait for the network plugin.",
	},
	MachineFault: {
		situation: "A controller reports a fault while it creates or deletes a machine.",
		start:     "the start of the fault",
		duration:  2 * time.Minute,
		reason:    "The controller's next attempt often succeeds.",
	},
	RenewedFault: {
		situation: "A controller keeps failing, and resets the timestamp of the fault at each retry.",
		start:     "the step's last success",
		duration:  30 * time.Minute,
		reason:    "A failed retry must not count as progress.",
	},
	ChangingWait: {
		situation: "A step does not finish, but its status keeps changing, for example from one reason for waiting to another.",
		start:     "the step's last success, or the start of its oldest wait",
		duration:  2 * time.Hour,
		reason:    "A changing status must not extend a step for ever.",
	},
	SilentMachine: {
		situation: "A Machine has no status or no conditions.",
		start:     "the step's last progress",
		duration:  time.Hour,
		reason:    "`explain` cannot tell which step the Machine is in, so it allows the time of the slowest step.",
	},

	MachineCondition: {
		situation: "A running Machine reports a problem in a condition that `explain` knows, for example that its Node is down.",
		start:     "the last change of the condition",
		duration:  10 * time.Minute,
		reason:    "A Node that only reboots comes back sooner.",
	},
	InPlaceUpdate: {
		situation: "A running Machine reports a problem, such as a Node that is down, while the Machine is being updated in place.",
		start:     "the last change of the condition",
		duration:  30 * time.Minute,
		reason:    "An in-place update drains and reboots the Node.",
	},
	MachineUpdate: {
		situation: "A Machine's condition `Updating` shows that an in-place update is running.",
		start:     "the last change of the condition",
		duration:  2 * time.Hour,
		reason:    "The Cluster API extension that performs the update reports no progress.",
	},
	ProviderConditionFault: {
		situation: "A running Machine has a fault in a condition that only its provider defines.",
		start:     "the last change of the condition",
		duration:  30 * time.Minute,
		reason:    "The fault may not affect the machine.",
	},
	ProviderCondition: {
		situation: "A running Machine has a provider-specific condition that may indicate a problem: the condition has a message or a severity, or is False and has a name like `Ready`.",
		start:     "the last change of the condition",
		duration:  time.Hour,
		reason:    "`explain` does not know what the condition means.",
	},
	Blocked: {
		situation: "A controller reports that it cannot continue. For example, a preflight check fails, an unhealthy machine awaits remediation, a pause prevents a deletion, an error in the Cluster's topology prevents an upgrade, or the HyperShift operator rejects a setting.",
		start:     "the last change of the condition",
		duration:  2 * time.Minute,
		reason:    "Such reports also appear briefly during a normal rollout.",
	},

	Hook: {
		situation: "The deletion of a Machine is waiting for a pre-drain or pre-terminate hook.",
		start:     "the start of the wait",
		duration:  2 * time.Minute,
		reason:    "Nothing shows whether the controller that set the hook is still working on it.",
	},
	ProviderHook: {
		situation: "The deletion of a control plane Machine is waiting for a hook that the control plane provider set.",
		start:     "the start of the wait",
		duration:  10 * time.Minute,
		reason:    "The provider must first remove the machine from etcd.",
	},
	Drain: {
		situation: "A Node is being drained, whether or not a PodDisruptionBudget refuses evictions.",
		start:     "the start of the drain",
		duration:  15 * time.Minute,
		reason:    "PodDisruptionBudgets delay evictions for minutes in normal rollouts. Cluster API itself points out a slow deletion only after 15 minutes.",
	},
	Deletion: {
		situation: "The volumes of a Node are being detached, or an instance or a Node is being deleted.",
		start:     "the step's last progress",
		duration:  10 * time.Minute,
		reason:    "A cloud completes each of these operations within minutes.",
	},
	AfterTimeout: {
		situation: "A Machine sets its own, longer timeout for draining its Node, detaching its volumes or deleting its Node.",
		start:     "the end of the Machine's timeout",
		duration:  2 * time.Minute,
		reason:    "When the Machine's timeout ends, Cluster API should continue with the next step.",
	},
	Finalizers: {
		situation: "A pool that is being deleted is waiting for its finalizers to be removed.",
		start:     "the most recent deletion",
		duration:  30 * time.Minute,
		reason:    "Providers need time to remove cloud resources.",
	},
	ClusterDeletion: {
		situation: "A pool still exists while its Cluster or HostedCluster is being deleted.",
		start:     "the most recent deletion",
		duration:  time.Hour,
		reason:    "The parts of a cluster are deleted one after the other.",
	},

	ClusterInfrastructure: {
		situation: "A pool is waiting for the infrastructure of a new cluster.",
		start:     "the step's last progress",
		duration:  30 * time.Minute,
		reason:    "Networks and load balancers are slow to create.",
	},
	InfrastructureFault: {
		situation: "The cluster's infrastructure, a MachinePool or a hosted control plane reports a fault.",
		start:     "the start of the fault",
		duration:  10 * time.Minute,
		reason:    "Providers also report temporary cloud errors as faults.",
	},
	AwaitedControlPlane: {
		situation: "A pool of EKS or AKS, or the control plane of EKS, reports a fault while the control plane is being updated. The limit for a fault starts when that update ends.",
		start:     "the start of the update",
		duration:  2 * time.Hour,
		reason:    "The cloud refuses other updates meanwhile.",
	},
	ControlPlane: {
		situation: "A worker pool is waiting for a control plane that shows no work in progress, or that is missing from the input.",
		start:     "the control plane's last activity",
		duration:  30 * time.Minute,
		reason:    "A new control plane needs time to create and boot an instance.",
	},
	AdvancingControlPlane: {
		situation: "A worker pool is waiting for a control plane that is Progressing.",
		start:     "the control plane's last activity",
		duration:  24 * time.Hour,
		reason:    "If the control plane gets stuck, the limits of its own steps detect that.",
	},
	ControlPlaneHealth: {
		situation: "A control plane reports that etcd or another component on its machines is unhealthy.",
		start:     "the last change of any control plane machine",
		duration:  10 * time.Minute,
		reason:    "Such reports are normal while a machine joins or leaves the control plane.",
	},
	Topology: {
		situation: "A Cluster is waiting for a lifecycle hook or for its ClusterClass to be reconciled, or its topology fails to reconcile while no upgrade is running.",
		start:     "the last change of the condition",
		duration:  10 * time.Minute,
		reason:    "The pool's machines are not affected yet.",
	},
	ClusterFailure: {
		situation: "The Cluster, or the Deployment of a controller, reports a failure. After the limit, `explain` can name that failure as the cause of a pool's problem.",
		start:     "the last change of the condition",
		duration:  10 * time.Minute,
		reason:    "A controller that only restarts comes back sooner.",
	},

	PoolMachines: {
		situation: "A MachinePool is waiting for its bootstrap data, or has instances without a Node.",
		start:     "the step's last progress",
		duration:  30 * time.Minute,
		reason:    "No Machine shows the individual steps, so one limit must cover them all.",
	},
	Summary: {
		situation:  "A summary condition, such as `Ready` or `MachinesReady`, reports a problem, or the replica counts in the pool's status disagree with its Machines.",
		start:      "the last change of any Machine",
		duration:   30 * time.Minute,
		adjustment: " plus `minReadySeconds`",
		reason:     "The limit must cover all the steps of creating a machine.",
	},
	BareMetalSummary: {
		situation:  "A summary condition of a bare metal pool reports a problem, and the pool's Machines are missing from the input.",
		start:      "the last change of the condition",
		duration:   70 * time.Minute,
		adjustment: " plus `minReadySeconds`",
		reason:     "The limit must cover both provisioning a host and starting its Node.",
	},
	RolloutSummary: {
		situation: "A summary condition reports a problem during a rollout.",
		start:     "the last change of any Machine",
		duration:  2 * time.Hour,
		reason:    "A summary condition can be False throughout a normal rollout.",
	},
	PoolCondition: {
		situation: "The pool reports an invalid setting, a fault in a summary condition, that it is not ready although its replica counts are right, or that it is waiting for a decision to start a rollout.",
		start:     "the last change of the condition",
		duration:  10 * time.Minute,
		reason:    "No work on a machine explains the delay.",
	},

	HostedCluster: {
		situation: "A NodePool is waiting for something from its HostedCluster, or for a payload whose hash does not appear in the input.",
		start:     "the last change of the condition",
		duration:  30 * time.Minute,
		reason:    "A new hosted control plane takes a while to provide what its NodePools need.",
	},
	HostedUpgrade: {
		situation: "A NodePool is waiting for its HostedCluster to reach the same minor version.",
		start:     "the start of that upgrade",
		duration:  2 * time.Hour,
		reason:    "The upgrade includes every cluster operator.",
	},
	SilentOperator: {
		situation: "The HyperShift operator does not finish reconciling a NodePool, and no condition says why.",
		start:     "the last activity in the pool",
		duration:  30 * time.Minute,
		reason:    "The operator may be waiting for a new hosted control plane.",
	},
	ReconcileError: {
		situation: "The HyperShift operator does not finish reconciling a NodePool, and records `ReconcileError` Events.",
		start:     "the first `ReconcileError` Event",
		duration:  10 * time.Minute,
		reason:    "Occasional reconcile errors are normal.",
	},
	Payload: {
		situation: "HyperShift's ignition server has not generated the payload of a NodePool yet.",
		start:     "the last change of the condition",
		duration:  10 * time.Minute,
		reason:    "The ignition server needs only a short time for each payload.",
	},
	Ignition: {
		situation: "No new machine of a NodePool has reached HyperShift's ignition server.",
		start:     "the boot of the first machine, which on Azure can be up to 20 minutes before the provider reports the instance",
		duration:  30 * time.Minute,
		reason:    "The first instance may have to wait for its image, DNS records and load balancer.",
	},
	Completion: {
		situation: "The machines of a NodePool are updated, but the HyperShift operator does not record the rollout as complete, because Cluster API sees an unexpected kubelet version.",
		start:     "the last activity in the pool",
		duration:  10 * time.Minute,
		reason:    "This situation does not resolve itself.",
	},

	UnseenEdit: {
		situation: "The pool was edited, and its controller has not observed the edit yet.",
		start:     "the edit",
		duration:  2 * time.Hour,
		reason:    "The controller of a large fleet can have a long queue.",
	},
	UndatedEdit: {
		situation: "The input does not show when the pool was edited, and either the controller has not observed the edit or a MachinePool lacks Nodes. After the limit, the health becomes Unknown instead of Stuck.",
		start:     "the last activity in the pool",
		duration:  24 * time.Hour,
		reason:    "The edit could be a moment old or a month old.",
	},
	NoProgress: {
		situation: "The pool has work pending, but nothing changes.",
		start:     "the last activity in the pool",
		duration:  2 * time.Hour,
		reason:    "The limit is longer than any single step should take.",
	},
	NoProgressWhileFailing: {
		situation: "The pool has work pending, nothing changes, and a condition reports a problem.",
		start:     "the last activity in the pool",
		duration:  time.Hour,
		reason:    "The slowest step can take this long.",
	},
	InvisibleProgress: {
		situation: "The pool is doing work whose progress the input cannot show. For example, a managed control plane stays `Ready` while it is updated.",
		start:     "the last activity in the pool",
		duration:  24 * time.Hour,
		reason:    "A large rollout can take a day.",
	},
	InstanceUpdate: {
		situation:  "A provider is updating a MachinePool that has all its instances, but no Machine objects. Or an EKS node group reports a fault that a running update causes.",
		start:      "the last activity in the pool",
		duration:   10 * time.Minute,
		adjustment: " for each instance, but at least 2 hours and at most 24 hours",
		reason:     "The provider may report nothing until it has updated the last instance.",
	},
	RemediationLoop: {
		situation: "A pool has long been waiting for a healthy Node, and the Machine that it waits for is much newer than the wait. This suggests that remediation keeps replacing machines that fail to join.",
		start:     "the time at which the pool began to wait",
		duration:  time.Hour,
		reason:    "Each replacement would otherwise get a new time limit, and the pool would never count as Stuck.",
	},
	SlowRemediationLoop: {
		situation: "Remediation seems to keep replacing machines that fail to join, and either the pool is on bare metal or one new machine has already joined.",
		start:     "the start of the wait, or the creation of the last machine that joined",
		duration:  2 * time.Hour,
		reason:    "The time between two new machines can include draining a Node or imaging a host.",
	},
}
