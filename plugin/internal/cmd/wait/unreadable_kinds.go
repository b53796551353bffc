package wait

import (
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/explainrun"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
)

// checkUnreadableKinds fails if a kind of pool or cluster could not be listed, because missing pools
// would look like success. A user may have access to only one of HyperShift and Cluster API, so the kinds
// of one are not needed if everything selected so far belongs to the other.
func (r *poller) checkUnreadableKinds(observed *explainrun.Observation) (notes []string, err error) {
	r.rememberSelectedAPIs(observed)
	for _, p := range observed.Snapshot.Problems() {
		var needed bool
		switch {
		case live.IsManagedControlPlaneRefusal(p):
			// This cannot look like success, because a fully selected Cluster is waited for until its control plane is read.
			if selectsClusterWithControlPlane(observed, p.Kind) {
				notes = append(notes, p.Message+": "+p.How)
			}
			continue
		case p.Kind == model.NodePoolKind, p.Kind == nodepool.HostedClusterKind:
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

func selectsClusterWithControlPlane(observed *explainrun.Observation, kind model.GroupKind) bool {
	return slices.ContainsFunc(slices.Concat(observed.FullySelected, observed.PartlySelected), func(cluster *model.Object) bool {
		return model.RefKind(cluster.Find("spec", "controlPlaneRef")) == kind
	})
}

func (r *poller) rememberSelectedAPIs(observed *explainrun.Observation) {
	if selectedClusters := len(observed.FullySelected) + len(observed.PartlySelected); selectedClusters > 0 {
		r.sawClusterAPI = true
	}
	for _, p := range observed.Pools {
		if p.Object.GroupKind() == model.NodePoolKind {
			r.sawHyperShift = true
		} else {
			r.sawClusterAPI = true
		}
	}
}
