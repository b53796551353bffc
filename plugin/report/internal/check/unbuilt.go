package check

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
)

// breaksBuild reports whether a change fails the gate with a unit that Flux or Argo CD cannot build
// either, and that did not fail so in the base revision.
func breaksBuild(r *evaluate.Result) bool {
	if r.Files == nil {
		return false
	}

	for _, g := range r.Gaps {
		if g.InBase || !g.Blocks() || !render.FailsToBuild(g.Unit.Unit) {
			continue
		}
		if g.Unit.Peer == nil || !render.FailsToBuild(g.Unit.Peer.Unit) {
			return true
		}
	}
	return false
}
