package explainrun

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
)

// onlyManifests reports whether an input has pools or clusters, and none of them came from an API server.
func onlyManifests(s *model.Snapshot) bool {
	found := false
	for _, gk := range s.Kinds() {
		if !kinds.OwnsMachines(gk) {
			continue
		}
		for _, o := range s.List(gk, "") {
			if !o.Rendered() {
				return false
			}
			found = true
		}
	}
	return found
}
