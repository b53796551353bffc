// Package ordinary recognizes the states that every running rollout of an operator with two hashes may be in.
package ordinary

import "slices"

// Difference says how NewRollout and ContinuedRollout differ, after a sentence that names them.
const Difference = "both keep the same Secrets, and they differ only in whether an upgrade of the operator has changed the payload during the rollout"

// IsRollout reports whether the possible states are exactly NewRollout and ContinuedRollout. No object tells these
// apart, so it is pointless to ask for more input. State is nodepool.State, whose package imports this one.
func IsRollout[State ~string](possible []State) bool {
	return len(possible) == 2 && slices.Contains(possible, "NewRollout") && slices.Contains(possible, "ContinuedRollout")
}
