package evaluate

import (
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/delivered"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/references"
)

// revisionsWithUnknownOutput says in which revisions something that was not rendered, and that fails the
// gate, may deliver a template.
func revisionsWithUnknownOutput(gaps []Gap) references.Unrendered {
	var out references.Unrendered
	for _, g := range gaps {
		switch {
		case !g.Changed, !g.Blocks():
		case g.InBase:
			out.Base = true
		default:
			out.Head = true
			out.Base = out.Base || g.Unit.InBothRevisions() && !g.Unit.BaseVersion().Rendered()
		}
	}
	return out
}

// findUnitsWithoutOutput returns the units that fail the gate and have no output at all.
func findUnitsWithoutOutput(gaps []Gap) delivered.UnitsWithoutOutput {
	out := delivered.UnitsWithoutOutput{}
	for _, g := range gaps {
		hasNoOutput := !g.LeavesOutputUsable() && len(g.Unit.Objects) == 0
		if g.Blocks() && hasNoOutput {
			out[g.Unit] = true
		}
	}
	return out
}
