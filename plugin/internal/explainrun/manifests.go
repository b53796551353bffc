package explain

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/ownership"
)

const manifestsHint = "The input has manifests, which do not show the state of a pool. " +
	"Give explain a cluster or a dump of one, or use check to see what a change of these files replaces."

// onlyManifests reports whether an input has pools or clusters, and none was read from a cluster.
func onlyManifests(s *model.Snapshot) bool {
	found := false
	for _, gk := range s.Kinds() {
		if !kinds.OwnsMachines(gk) {
			continue
		}
		for _, o := range s.List(gk, "") {
			if ownership.Stored(o) || conditions.HasStatus(o) {
				return false
			}
			found = true
		}
	}
	return found
}
