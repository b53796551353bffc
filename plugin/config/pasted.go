package config

import "github.com/rollout-pin/kubectl-rollout-pin/internal/repo/inputfile"

// blamePasting replaces the error of parse if a code fence, a tab or a no-break space explains it.
func blamePasting(data []byte, file string, failure error) error {
	damage, found := inputfile.FindDamage(file, data, failure, func(repaired []byte) error {
		_, err := parse(repaired, file)
		return err
	})
	if !found {
		return failure
	}
	return &Error{damage.Position, damage.Problem}
}
