package explainrun

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolname"
)

// SelectsClusters reports whether the selection means all pools of some Cluster or
// HostedCluster, and so also a new one.
func (ob *Observer) SelectsClusters() bool {
	s := ob.run.selection
	if len(s.names) == 0 {
		return s.cluster != "" || s.hostedCluster != ""
	}
	return slices.ContainsFunc(s.names, poolname.Ref.NamesCluster)
}
