package steps

// Step is one thing that has to happen for a pool to be Healthy, or gone.
type Step int

// The steps, in order. A later step is not the cause while an earlier one is overdue.
const (
	NoStep Step = iota

	// An edit reaches the pool.
	Unpause
	ApplyClass
	LifecycleHooks
	OperatorReconcile
	ObserveEdit
	UpdateMachines

	// A machine is created.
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

	// A machine is deleted.
	DeletionHooks
	Drain
	DetachVolumes
	DeleteInstance
	DeleteNode
	RemoveFinalizers

	// The pool as a whole.
	PoolConditions
	ReachDesiredReplicas
	RecordCompletion
)

// The reasons under which the output field blockedBy lists a step. They must not change.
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

var stepInfo = map[Step]struct{ name, blockedBy string }{
	Unpause:           {"Unpause", ByPause},
	ApplyClass:        {"ApplyClass", ByTopology},
	LifecycleHooks:    {"LifecycleHooks", ByHook},
	OperatorReconcile: {"OperatorPass", ""},
	ObserveEdit:       {"ObserveEdit", ""},
	UpdateMachines:    {"UpdateMachines", ByUpdate},

	ClusterInfrastructure:  {"ClusterInfrastructure", ByInfrastructure},
	InitializeControlPlane: {"InitializeControlPlane", ByBootstrap},
	CreateMachine:          {"CreateMachine", ByInfrastructure},
	BootstrapData:          {"BootstrapData", ByBootstrap},
	CreateInstance:         {"CreateInstance", ByInfrastructure},
	ServePayload:           {"ServePayload", ""},
	FetchIgnition:          {"FetchIgnition", ""},
	JoinNode:               {"JoinNode", ByNode},
	MachineConditions:      {"MachineConditions", ByPreflight},
	Remediate:              {"Remediate", ByRemediation},

	DeletionHooks:    {"DeletionHooks", ByHook},
	Drain:            {"Drain", ByDrain},
	DetachVolumes:    {"DetachVolumes", ByDrain},
	DeleteInstance:   {"DeleteInstance", ByInfrastructure},
	DeleteNode:       {"DeleteNode", ByInfrastructure},
	RemoveFinalizers: {"RemoveFinalizers", ""},

	PoolConditions:       {"PoolConditions", ByPreflight},
	ReachDesiredReplicas: {"CountMachines", ByNode},
	RecordCompletion:     {"RecordCompletion", ""},
}

func (s Step) String() string { return stepInfo[s].name }

// IsDeletion reports whether a step belongs to the deletion of a machine or pool.
func IsDeletion(s Step) bool { return s >= DeletionHooks && s <= RemoveFinalizers }

// IsCreation reports whether a step lies between the cluster's infrastructure and a new machine's Node.
func IsCreation(s Step) bool { return s >= ClusterInfrastructure && s <= JoinNode }

// Precedes reports whether one step comes before another in the life of a machine.
func Precedes(first, second Step) bool { return first < second }

// IsAtOrBefore reports whether a step comes no later than last in the life of a machine.
func IsAtOrBefore(s, last Step) bool { return s <= last }
