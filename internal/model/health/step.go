package health

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"

// Step is one thing that has to happen for a pool to be Healthy, or gone.
type Step int

// The steps, in order. A later step is no cause while an earlier one is late.
const (
	NoStep Step = iota

	// An edit reaches the pool.
	Unpause
	ApplyClass
	LifecycleHooks
	OperatorPass
	ObserveEdit
	UpdateMachines

	// A machine comes.
	ClusterInfrastructure
	InitializeControlPlane
	CreateMachine
	BootstrapData
	CreateInstance
	ServePayload
	FetchIgnition
	JoinNode
	MachineConditions
	Remediate

	// A machine goes.
	DeletionHooks
	Drain
	DetachVolumes
	DeleteInstance
	DeleteNode
	RemoveFinalizers

	// The pool arrives.
	PoolConditions
	CountMachines
	RecordCompletion
)

// The released reasons of a Blocker.
const (
	ByDrain          = "drain"
	ByInfrastructure = "infrastructure"
	ByBootstrap      = "bootstrap"
	ByNode           = "node"
	ByPreflight      = "preflight"
	ByRemediation    = "remediation"
	ByHook           = "hook"
	ByQuota          = "quota"
	ByUpdate         = "update"
	ByPause          = "paused"
	BySelector       = "selector"
	ByTopology       = "topology"
)

const (
	fixCondition = "fix what the condition reports, and read the logs of the controller that writes it"
	readLogs     = "check that the pool's controllers are running, and read their logs"
)

// steps has the name of each step, the reason of its blockers, and what to do if it is late.
var steps = map[Step]struct{ name, reason, advice string }{
	Unpause:        {"Unpause", ByPause, "remove the annotation " + conditions.PausedAnnotation + " to let the controller continue"},
	ApplyClass:     {"ApplyClass", ByTopology, "fix the error in the Cluster's TopologyReconciled condition; the topology controller retries automatically"},
	LifecycleHooks: {"LifecycleHooks", ByHook, "the upgrade continues when the lifecycle hook stops blocking: check the Runtime Extension or annotation that the message names"},
	OperatorPass:   {"OperatorPass", "", "fix what the operator reports; until then it does not reconcile the pool"},
	ObserveEdit:    {"ObserveEdit", "", "check that its controller is running, and read its logs"},
	UpdateMachines: {"UpdateMachines", ByUpdate, "the update extension failed or is blocking the rollout: check its logs and those of Cluster API"},

	ClusterInfrastructure:  {"ClusterInfrastructure", ByInfrastructure, "no machine starts before the cluster's infrastructure is ready: check it and the provider's logs"},
	InitializeControlPlane: {"InitializeControlPlane", ByBootstrap, "no worker starts before the control plane is initialized: check it and its provider's logs"},
	CreateMachine:          {"CreateMachine", ByInfrastructure, "no Machine can be created: check the templates that the pool names, and the logs of its controller"},
	BootstrapData:          {"BootstrapData", ByBootstrap, "the machine is waiting for bootstrap data: check its bootstrap config"},
	CreateInstance:         {"CreateInstance", ByInfrastructure, "the provider has not provisioned the machine: check the infrastructure object and the provider's logs"},
	ServePayload:           {"ServePayload", "", "new machines cannot boot without the ignition payload: fix what the condition reports"},
	FetchIgnition:          {"FetchIgnition", "", "check the instances' console logs, then DNS, routes, firewalls and proxies between them and the ignition endpoint"},
	JoinNode:               {"JoinNode", ByNode, "the machine has no healthy node: check its console and kubelet logs"},
	MachineConditions:      {"MachineConditions", ByPreflight, fixCondition},
	Remediate:              {"Remediate", ByRemediation, "the unhealthy machine is replaced first"},

	DeletionHooks:    {"DeletionHooks", ByHook, "the hook's owner must remove its annotation from the Machine"},
	Drain:            {"Drain", ByDrain, "the drain continues once the pods can be evicted: add replicas or relax the PodDisruptionBudget"},
	DetachVolumes:    {"DetachVolumes", ByDrain, "deletion continues once the volumes are detached: check the node's VolumeAttachments and the CSI driver"},
	DeleteInstance:   {"DeleteInstance", ByInfrastructure, "the provider has not deleted the machine: check the infrastructure object and the provider's logs"},
	DeleteNode:       {"DeleteNode", ByInfrastructure, "Cluster API cannot delete the Node: check that the workload cluster's API server answers"},
	RemoveFinalizers: {"RemoveFinalizers", "", "read the logs of the controller that owns the finalizer; removing a finalizer by hand can leave an instance running"},

	PoolConditions:   {"PoolConditions", ByPreflight, fixCondition},
	CountMachines:    {"CountMachines", ByNode, readLogs},
	RecordCompletion: {"RecordCompletion", "", readLogs},
}

func (s Step) String() string { return steps[s].name }

func (s Step) ofDeletion() bool { return s >= DeletionHooks && s <= RemoveFinalizers }
