// Package ordinary recognizes the states that every running rollout of an operator with two hashes may be in.
package ordinary

import "slices"

// Meaning continues "the operator". It says what happens to the Secrets, and then why a report names two states.
const Meaning = "keeps and renews the Secrets that new machines boot with. " +
	"That is so in both NewRollout and ContinuedRollout, which differ only in whether an upgrade of the operator has changed the payload during the rollout"

// IsRollout reports whether the possible states are exactly NewRollout and ContinuedRollout. No object tells these
// apart, so it is pointless to ask for more input. State is nodepool.State, whose package imports this one.
func IsRollout[State ~string](possible []State) bool {
	return len(possible) == 2 && slices.Contains(possible, "NewRollout") && slices.Contains(possible, "ContinuedRollout")
}
