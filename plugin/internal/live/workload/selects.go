package workload

import (
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/workloadcluster"
)

// Selects reports whether any value of --workload says how to read the cluster.
func (r *Reader) Selects(id workloadcluster.ID) bool {
	_, named := r.originOf(id)
	return named || r.fromSecrets
}

// Names lists the clusters that the values name, as CLUSTER or NAMESPACE/CLUSTER.
func (r *Reader) Names() []string { return slices.Sorted(maps.Keys(r.origins)) }
