package gaps

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
)

// losesAddOnFolder reports whether the change removes the folder of a unit that stays, and that
// delivered nothing machine-related. Objects that pools or units refer to are accounted for one by one.
func (f *finder) losesAddOnFolder(g Gap) bool {
	if g.Kind != render.FolderRemoved || !g.Unit.InBothRevisions() {
		return false
	}
	return !f.mayHaveDeliveredMachines(g.Unit.OtherSide)
}

// mayHaveDeliveredMachines reports whether a unit of the base, or any unit below it, may have delivered an object that
// affects machines.
func (f *finder) mayHaveDeliveredMachines(old *target.Unit) bool {
	if old.Pending || target.MayHidePools(old.Unit) {
		return true // its output is not fully known
	}
	for _, o := range old.Objects {
		if f.affectsMachines(o.Object) {
			return true
		}
	}
	return slices.ContainsFunc(old.Children, f.mayHaveDeliveredMachines)
}
