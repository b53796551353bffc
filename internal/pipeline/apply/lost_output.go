package apply

import "github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"

// LostBy returns the unit of the head whose missing output makes an object look removed, or nil. hasNoOutput
// selects the units that count. The outcome may be nil.
func (o *Outcome) LostBy(hasNoOutput func(*target.Unit) bool) *target.Unit {
	if o == nil || o.Action != MayDelete || len(o.RenderedInHead) > 0 || len(o.RenderedInBase) != 1 {
		return nil
	}

	u := o.RenderedInBase[0].Unit
	if parent := target.UnbuiltParentInOtherRevision(u); parent != nil && hasNoOutput(parent) {
		return parent
	}
	for u.OtherSide == nil && u.ParentUnit != nil {
		u = u.ParentUnit
	}
	if u.OtherSide != nil && hasNoOutput(u.OtherSide) {
		return u.OtherSide
	}
	return nil
}
