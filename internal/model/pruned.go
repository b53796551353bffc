package model

// The IDs of the "not evaluated" notes that several packages write or read.
const (
	// RemovalNoteID is for an object that the input no longer has, and that pruning may delete.
	RemovalNoteID = "removed"
	// IntermediateStateNoteID is for a state through which a sync can pass, such as a new chart with the old values.
	IntermediateStateNoteID = "chart-and-values"
)

// RemovalNote returns the note about something that the input no longer has, and whose machines may be
// deleted by pruning.
func RemovalNote(removed, affectedMachines string) NotEvaluated {
	return NotEvaluated{
		ID: RemovalNoteID, Because: removed + " is no longer in the input: if pruning is enabled, " + affectedMachines + " are deleted",
		How: "confirm the removal, and check whether Argo CD, Flux or kubectl apply --prune will delete it",
	}
}
