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
			if isFromAPIServer(o) {
				return false
			}
			found = true
		}
	}
	return found
}

// isFromAPIServer tells an object of a cluster or a dump from a manifest.
func isFromAPIServer(o *model.Object) bool { return !o.Rendered() }
