package config

import "github.com/rollout-pin/kubectl-rollout-pin/internal/repo/inputfile"

// explainPasteDamage replaces a parse error with a more helpful one if the cause is a code fence, a tab
// or a no-break space, as pasting may leave them.
func explainPasteDamage(data []byte, file string, failure error) error {
	damage, found := inputfile.FindDamage(file, data, failure, func(repaired []byte) error {
		_, err := parse(repaired, file)
		return err
	})
	if !found {
		return failure
	}
	return &Error{damage.Position, damage.Problem}
}
