package topology

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"

// pair is a version of the control plane and one of the pool that coexist.
type pair struct {
	plane, worker version.Version
	what          string // the worker's version in words
}

// lowestAllowed is the oldest minor that a control plane tolerates.
func lowestAllowed(plane version.Version) string {
	return version.MinorOf(plane.Major(), max(0, plane.Minor()-version.MaxSkew))
}
