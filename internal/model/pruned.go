package model

// RemovalNote returns the note about something that the input no longer has, and whose machines may be
// deleted by pruning.
func RemovalNote(removed, affectedMachines string) NotEvaluated {
	return NotEvaluated{
		ID: "removed", Because: removed + " is no longer in the input: if pruning is enabled, " + affectedMachines + " are deleted",
		How: "confirm the removal, and check whether Argo CD, Flux or kubectl apply --prune will delete it",
	}
}
