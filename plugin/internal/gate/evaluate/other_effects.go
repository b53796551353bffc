package evaluate

import (
	"fmt"
	"path"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// mostPoolsInError is how many pools an error names for each effect.
const mostPoolsInError = 10

// withOtherEffects adds to the error for a broken unit the pools that the change is certain to delete or roll.
func withOtherEffects(fault error, judgements []judgement) error {
	var deleted, rolled []string
	for _, j := range judgements {
		for _, r := range j.pools(j.sides.Desired, j.sides.Base) {
			name := path.Join(r.Cluster, r.Name)
			switch {
			case r.Rolls != rollout.Yes, !gate.NeedsApproval(r):
			case r.How == rollout.Deleted:
				deleted = append(deleted, name)
			default:
				rolled = append(rolled, name)
			}
		}
	}

	var effects []string
	if len(deleted) > 0 {
		effects = append(effects, "deletes "+lists.Few(lists.Set(deleted), mostPoolsInError))
	}
	if len(rolled) > 0 {
		effects = append(effects, "rolls "+lists.Few(lists.Set(rolled), mostPoolsInError))
	}
	if len(effects) == 0 {
		return fault
	}
	return fmt.Errorf("%w; apart from that, the change %s", fault, strings.Join(effects, ", and "))
}
