package wait

import (
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/explainrun"
)

// checkUnreadableKinds fails if a kind of pool or cluster could not be listed, because missing pools
// would look like success. A user may have access to only one of HyperShift and Cluster API, so the kinds
// of one are not needed if everything selected so far belongs to the other.
func (r *poller) checkUnreadableKinds(observed *explainrun.Observation) (notes []string, err error) {
	r.rememberSelectedAPIs(observed)
	for _, p := range observed.Snapshot.Problems() {
		var needed bool
		switch {
		case p.Kind == nodepool.NodePoolKind, p.Kind == nodepool.HostedClusterKind:
			needed = r.sawHyperShift || !r.sawClusterAPI
		case explainrun.HidesPools(p.Kind):
			needed = r.sawClusterAPI || !r.sawHyperShift
		default:
			continue
		}
		if needed {
			return nil, fmt.Errorf("%s: %s", p.Message, p.How)
		}
		if observed.OpenEnded { // The pools are selected by namespace or labels, not by name.
			notes = append(notes, p.Message+", so they are not waited for")
		}
	}
	return notes, nil
}

func (r *poller) rememberSelectedAPIs(observed *explainrun.Observation) {
	if selectedClusters := len(observed.FullySelected) + len(observed.PartlySelected); selectedClusters > 0 {
		r.sawClusterAPI = true
	}
	for _, p := range observed.Pools {
		if p.Object.GroupKind() == nodepool.NodePoolKind {
			r.sawHyperShift = true
		} else {
			r.sawClusterAPI = true
		}
	}
}
