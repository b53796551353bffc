package evaluate

import (
	"fmt"
	"path"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// maxPoolsInError is how many pools an error names for each effect.
const maxPoolsInError = 10

// withOtherEffects adds to the error for a broken unit the pools that the change is certain to remove or roll.
func withOtherEffects(buildErr error, mgmtResults []mgmtResult) error {
	var deleted, unpruned, rolled []string
	for _, evaluated := range mgmtResults {
		for _, r := range evaluated.allPools(evaluated.mgmt.Desired, evaluated.mgmt.Base) {
			name := path.Join(r.Cluster, r.Name)
			switch {
			case r.Rolls != rollout.Yes, !gate.NeedsApproval(r):
			case r.Unpruned:
				unpruned = append(unpruned, name)
			case r.How == rollout.Deleted:
				deleted = append(deleted, name)
			default:
				rolled = append(rolled, name)
			}
		}
	}

	var effects []string
	if len(deleted) > 0 {
		effects = append(effects, "deletes "+lists.JoinAtMost(lists.SortedUnique(deleted), maxPoolsInError))
	}
	if len(unpruned) > 0 {
		effects = append(effects, "may delete "+lists.JoinAtMost(lists.SortedUnique(unpruned), maxPoolsInError))
	}
	if len(rolled) > 0 {
		effects = append(effects, "rolls "+lists.JoinAtMost(lists.SortedUnique(rolled), maxPoolsInError))
	}
	if len(effects) == 0 {
		return buildErr
	}
	return fmt.Errorf("%w; apart from that, the change %s", buildErr, strings.Join(effects, ", and "))
}
