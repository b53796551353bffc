package poolspec

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

// ScaleDown is a lower size that the gate treats as a deletion of machines.
type ScaleDown struct {
	// To is the new size. It is nil if the size cannot be read, as when it is encrypted. HiddenDigest
	// then identifies the unreadable value.
	To           *int
	HiddenDigest string
	// Variables, if any, lack the values without which the size cannot be read.
	Variables []model.Placeholder
	// OnlyOldIsHidden is true if the variables are those of the old size.
	OnlyOldIsHidden bool
	// From is the size before the change. It is nil if the input does not show the real size. FromAtMost
	// is then the autoscaler's maximum, or 0 if that is unknown too.
	From       *int
	FromAtMost int
	// WithRollout is true if the change may also replace the machines that stay.
	WithRollout bool
	// Holder is the object that has the new size, and Position is the edit that sets it.
	Holder   model.Reference
	Position model.Position
	// HowToKeep, if set, names the edit that keeps the machines where a revert may not.
	HowToKeep string
	// Former is set if releases up to v0.12.0 reported something else, which their approvals therefore record.
	Former *FormerScaleDown
	// OnlyLarge is true if the scale-down has no other risk than that of IsLargeScaleDown.
	OnlyLarge bool `json:"-"`
}

// FormerScaleDown is what releases up to v0.12.0 reported in place of a ScaleDown.
type FormerScaleDown struct {
	// Reported is false if they asked for no approval of the size. Otherwise, To is the size that they named.
	Reported bool
	To       int
}

// MayKeepAllMachines reports whether the pool's real size is unknown, so that it may be small enough already.
func (s *ScaleDown) MayKeepAllMachines() bool { return s.From == nil && (s.To == nil || *s.To > 0) }

// IsLargeScaleDown reports whether a pool loses more than half of its machines, and more than five, as when a
// typing error turns 30 into 3.
func IsLargeScaleDown(from, to int) bool {
	const mostInSmallPool = 5
	lost := from - to
	return lost > to && lost > mostInSmallPool
}
