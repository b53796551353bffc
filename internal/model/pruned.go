package model

// Pruned is what is not known of something that the input no longer has: whose names the
// machines that may go with it.
func Pruned(what, whose string) NotEvaluated {
	return NotEvaluated{
		ID: "removed", Because: what + " is no longer in the input: if pruning is enabled, " + whose + " are deleted",
		How: "confirm the removal, and check whether Argo CD, Flux or kubectl apply --prune will delete it",
	}
}
