package nodepool

// operatorInput names a hash or version that the HyperShift operator compares to decide whether a
// NodePool rolls. Evidence says what the objects show about each, and a World has one value for each.
// The text of a constant only keeps the placeholders of unknown inputs apart.
type operatorInput string

const (
	// Hashes of the whole ignition payload.
	inputCurrentHash   operatorInput = "H" // what the operator would generate now
	inputDeployedHash  operatorInput = "D" // what the MachineDeployment or MachineSet references
	inputCompletedHash operatorInput = "C" // what last reached all nodes

	// Release versions.
	inputRequestedVersion operatorInput = "V"  // of spec.release.image
	inputDeployedVersion  operatorInput = "DV" // on the MachineDeployment or MachineSet
	inputCompletedVersion operatorInput = "S"  // status.version

	// Rollout hashes, which cover only the part of the payload that users request.
	inputRolloutHash    operatorInput = "R"          // of the present spec
	inputWorkloadTarget operatorInput = "Target"     // of the last rollout started, on the MachineDeployment or MachineSet
	inputInProgress     operatorInput = "InProgress" // of the running rollout, on the NodePool

	// Rollout hashes without the version.
	inputRequestedConfigHash operatorInput = "Rw"       // of the present spec
	inputBaseline            operatorInput = "Baseline" // of the last completed rollout
)

func (w *World) get(input operatorInput) string { return *w.field(input) }

func (w *World) set(input operatorInput, value string) { *w.field(input) = value }

func (w *World) field(input operatorInput) *string {
	switch input {
	case inputCurrentHash:
		return &w.CurrentHash
	case inputDeployedHash:
		return &w.DeployedHash
	case inputCompletedHash:
		return &w.CompletedHash
	case inputRequestedVersion:
		return &w.RequestedVersion
	case inputDeployedVersion:
		return &w.DeployedVersion
	case inputCompletedVersion:
		return &w.CompletedVersion
	case inputRolloutHash:
		return &w.RolloutHash
	case inputWorkloadTarget:
		return &w.Target
	case inputInProgress:
		return &w.InProgress
	case inputRequestedConfigHash:
		return &w.RequestedConfigHash
	case inputBaseline:
		return &w.Baseline
	}
	panic("unknown operator input " + input)
}
