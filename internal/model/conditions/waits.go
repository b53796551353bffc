package conditions

// Prerequisite is a step that a provider waits for before it works on a machine.
type Prerequisite int

// The prerequisites.
const (
	NoPrerequisite Prerequisite = iota
	ClusterInfrastructure
	ControlPlaneInitialized
	BootstrapData
)

// prerequisites maps the reasons that Cluster API defines for providers, in both API versions.
var prerequisites = map[string]Prerequisite{
	"WaitingForClusterInfrastructure":      ClusterInfrastructure,
	"WaitingForClusterInfrastructureReady": ClusterInfrastructure,
	"WaitingForControlPlaneAvailable":      ControlPlaneInitialized,
	"WaitingForControlPlaneInitialized":    ControlPlaneInitialized,
	"WaitingForBootstrapData":              BootstrapData,
}

// AwaitedPrerequisite returns the step that an abnormal condition waits for. A fault is never a mere wait.
func AwaitedPrerequisite(c Condition) Prerequisite {
	if !IsAbnormal(c) || IsFailure(c) {
		return NoPrerequisite
	}
	return prerequisites[c.Reason]
}

// AwaitsInitialization reports whether a control plane says that its API server has never answered.
func AwaitsInitialization(c Condition) bool {
	if !c.False() {
		return false
	}
	return c.Type == "Initialized" || c.Reason == "WaitingForKubeadmInit"
}
