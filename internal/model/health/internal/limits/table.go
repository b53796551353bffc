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
		situation: "Bootstrap data",
		start:     "its last progress",
		duration:  10 * time.Minute,
		reason:    "Writing a Secret takes seconds.",
	},
	Instance: {
		situation: "An instance, without a fault",
		start:     "its last progress",
		duration:  15 * time.Minute,
		reason:    "The cluster autoscaler's default for provisioning.",
	},
	BareMetal: {
		situation: "Creating or deleting a bare metal or IBM PowerVS instance, without a fault",
		start:     "its last progress",
		duration:  time.Hour,
		reason:    "Inspecting, imaging or wiping a host can take most of an hour.",
	},
	Node: {
		situation:  "A new Node",
		start:      "the end of the step before",
		duration:   15 * time.Minute,
		adjustment: ", or its MachineHealthCheck's startup timeout if longer",
		reason:     "The cluster autoscaler gives a Node as long to register.",
	},
	NewCluster: {
		situation: "An instance or Node in the first 30 minutes of a cluster",
		start:     "its last progress",
		duration:  30 * time.Minute,
		reason:    "Images are still being copied, and Nodes wait for the network plugin.",
	},
	MachineFault: {
		situation: "A fault in any step of a machine",
		start:     "the start of the fault",
		duration:  2 * time.Minute,
		reason:    "A retry often succeeds.",
	},
	RenewedFault: {
		situation: "A fault whose time is renewed at each retry",
		start:     "the step's last success",
		duration:  30 * time.Minute,
		reason:    "A retry is no progress.",
	},
	ChangingWait: {
		situation: "A step that keeps changing its reason, or only partly succeeds",
		start:     "the step's last success, or its oldest wait",
		duration:  2 * time.Hour,
		reason:    "A new reason must not extend a step for ever.",
	},
	SilentMachine: {
		situation: "A Machine without conditions or status",
		start:     "its last progress",
		duration:  time.Hour,
		reason:    "Its step is unknown, so it gets the time of the slowest.",
	},

	MachineCondition: {
		situation: "A Node that goes down, or another known condition of a Machine",
		start:     "the condition's last change",
		duration:  10 * time.Minute,
		reason:    "A reboot takes less.",
	},
	InPlaceUpdate: {
		situation: "The same during an in-place update",
		start:     "the condition's last change",
		duration:  30 * time.Minute,
		reason:    "The Node is drained and rebooted.",
	},
	MachineUpdate: {
		situation: "A Machine's `Updating`",
		start:     "the condition's last change",
		duration:  2 * time.Hour,
		reason:    "An update extension reports no progress.",
	},
	ProviderConditionFault: {
		situation: "A provider's own condition that is a fault",
		start:     "the condition's last change",
		duration:  30 * time.Minute,
		reason:    "It may not affect the machine.",
	},
	ProviderCondition: {
		situation: "A provider's own condition with a message or severity, or False and named like `Ready`",
		start:     "the condition's last change",
		duration:  time.Hour,
		reason:    "Its meaning is unknown.",
	},
	Blocked: {
		situation: "A preflight check, a remediation, a blocked update, a pause that holds a deletion, a failed topology that holds an upgrade, or a condition that stops the operator",
		start:     "the condition's last change",
		duration:  2 * time.Minute,
		reason:    "Each occurs briefly in a normal rollout.",
	},

	Hook: {
		situation: "A deletion hook",
		start:     "the start of the wait",
		duration:  2 * time.Minute,
		reason:    "Nothing shows whether its owner is at work.",
	},
	ProviderHook: {
		situation: "A control plane provider's own hook",
		start:     "the start of the wait",
		duration:  10 * time.Minute,
		reason:    "The member first leaves etcd.",
	},
	Drain: {
		situation: "A drain, also while a disruption budget refuses evictions",
		start:     "its start",
		duration:  15 * time.Minute,
		reason:    "Budgets hold for minutes in every normal rollout. Cluster API itself remarks on a deletion only after 15.",
	},
	Deletion: {
		situation: "Detaching volumes; deleting an instance or Node",
		start:     "its last progress",
		duration:  10 * time.Minute,
		reason:    "A cloud does each within minutes.",
	},
	AfterTimeout: {
		situation: "A drain, volumes or the deletion of a Node, if the Machine sets a longer timeout for it",
		start:     "the end of that timeout",
		duration:  2 * time.Minute,
		reason:    "Cluster API then goes on by itself.",
	},
	Finalizers: {
		situation: "A pool's finalizers",
		start:     "the last deletion",
		duration:  30 * time.Minute,
		reason:    "Providers remove cloud resources.",
	},
	ClusterDeletion: {
		situation: "A pool of a cluster that is being deleted",
		start:     "the last deletion",
		duration:  time.Hour,
		reason:    "A cluster deletes its parts one after the other.",
	},

	ClusterInfrastructure: {
		situation: "A new cluster's infrastructure",
		start:     "its last progress",
		duration:  30 * time.Minute,
		reason:    "Networks and load balancers are slow to create.",
	},
	InfrastructureFault: {
		situation: "A fault of the cluster's infrastructure, a MachinePool or a hosted control plane",
		start:     "the start of the fault",
		duration:  10 * time.Minute,
		reason:    "Providers report passing cloud errors as faults.",
	},
	ControlPlane: {
		situation: "Workers that wait for a control plane that shows no work, or is not in the input",
		start:     "its last activity",
		duration:  30 * time.Minute,
		reason:    "A new one needs an instance and a boot.",
	},
	AdvancingControlPlane: {
		situation: "Workers that wait for a control plane that is Progressing",
		start:     "its last activity",
		duration:  24 * time.Hour,
		reason:    "It has its own limits.",
	},
	ControlPlaneHealth: {
		situation: "A control plane's view of its members",
		start:     "the last change of any member",
		duration:  10 * time.Minute,
		reason:    "It is abnormal while a member joins or leaves.",
	},
	Topology: {
		situation: "A lifecycle hook, a ClusterClass that is not reconciled, or a topology that fails outside an upgrade",
		start:     "the condition's last change",
		duration:  10 * time.Minute,
		reason:    "The pool's machines are not affected yet.",
	},
	ClusterFailure: {
		situation: "A failure of the cluster or a controller's Deployment, before it counts as the cause",
		start:     "the condition's last change",
		duration:  10 * time.Minute,
		reason:    "A restart takes less.",
	},

	PoolMachines: {
		situation: "A MachinePool's bootstrap data, or its instances without a Node",
		start:     "its last progress",
		duration:  30 * time.Minute,
		reason:    "No Machine shows the single steps.",
	},
	Summary: {
		situation:  "A summary (`Ready`, `MachinesReady`), or counters that disagree with the Machines",
		start:      "the last change of any Machine",
		duration:   30 * time.Minute,
		adjustment: " plus `minReadySeconds`",
		reason:     "It spans all steps of a machine.",
	},
	BareMetalSummary: {
		situation:  "The same for bare metal whose Machines are not in the input",
		start:      "the condition's last change",
		duration:   70 * time.Minute,
		adjustment: " plus `minReadySeconds`",
		reason:     "The host and then its Node.",
	},
	RolloutSummary: {
		situation: "A summary during a rollout",
		start:     "the last change of any Machine",
		duration:  2 * time.Hour,
		reason:    "It can be abnormal throughout a normal rollout.",
	},
	PoolCondition: {
		situation: "An invalid setting, a summary that is a fault or fails although the counters are in order, or a wait for a rollout decision",
		start:     "the condition's last change",
		duration:  10 * time.Minute,
		reason:    "No machine's step explains it.",
	},

	HostedCluster: {
		situation: "What a NodePool needs from its HostedCluster; a payload whose hash the input does not show",
		start:     "the condition's last change",
		duration:  30 * time.Minute,
		reason:    "A new hosted control plane provides these late.",
	},
	SilentOperator: {
		situation: "An operator whose reconcile ends without a condition",
		start:     "the pool's last activity",
		duration:  30 * time.Minute,
		reason:    "It may wait for a new hosted control plane.",
	},
	ReconcileError: {
		situation: "The same with a `ReconcileError` Event",
		start:     "the first such Event",
		duration:  10 * time.Minute,
		reason:    "Single errors are routine.",
	},
	Payload: {
		situation: "An ignition payload",
		start:     "the condition's last change",
		duration:  10 * time.Minute,
		reason:    "The ignition server needs a moment for each.",
	},
	Ignition: {
		situation: "Reaching the ignition server",
		start:     "the first boot; on Azure, up to 20 minutes before the instance is reported",
		duration:  30 * time.Minute,
		reason:    "A first instance may wait for its image, DNS and load balancer.",
	},
	Completion: {
		situation: "Recording a rollout that is complete but for Cluster API's comparison of kubelet versions",
		start:     "the last activity",
		duration:  10 * time.Minute,
		reason:    "It does not end by itself.",
	},

	UnseenEdit: {
		situation: "An edit that the controller has not seen",
		start:     "the edit",
		duration:  2 * time.Hour,
		reason:    "A controller of a large fleet can have a long queue.",
	},
	UndatedEdit: {
		situation: "The same without a date, or a MachinePool that lacks Nodes since an edit without a date; the health becomes Unknown",
		start:     "the pool's last activity",
		duration:  24 * time.Hour,
		reason:    "The edit may be a moment or a month old.",
	},
	NoProgress: {
		situation: "No progress",
		start:     "the last activity",
		duration:  2 * time.Hour,
		reason:    "Longer than any single step.",
	},
	NoProgressWhileFailing: {
		situation: "No progress while a condition is failing",
		start:     "the last activity",
		duration:  time.Hour,
		reason:    "As long as the slowest step.",
	},
	InvisibleProgress: {
		situation: "Work whose progress the input cannot show, such as the update of a managed control plane that stays `Ready`",
		start:     "the last activity",
		duration:  24 * time.Hour,
		reason:    "A large rollout can take a day.",
	},
	InstanceUpdate: {
		situation:  "A provider's update of a MachinePool that has all its instances, and no Machines",
		start:      "the last activity",
		duration:   10 * time.Minute,
		adjustment: " for each instance, at least 2 hours and at most 24",
		reason:     "It may report nothing until the last instance.",
	},
	RemediationLoop: {
		situation: "A machine without a healthy Node that was created long after the pool began to wait for one, unless nothing was remediated",
		start:     "the start of that wait",
		duration:  time.Hour,
		reason:    "Replacements keep failing to join, so a new one does not restart the clock.",
	},
	SlowRemediationLoop: {
		situation: "The same on bare metal, or after a new machine has joined",
		start:     "that machine's creation",
		duration:  2 * time.Hour,
		reason:    "The gap between two machines includes a drain.",
	},
}
