package topology

import (
	"cmp"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology/plan"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// Pool is one worker entry of the topology before and after a change. A pin is a pool's own version,
// which overrides the topology's.
type Pool struct {
	// Lane is the kind: MachineDeployment or MachinePool.
	Lane     plan.Lane
	Name     string
	Old, New *Entry // Old is nil for an added pool, and New for a removed one
	// oldPin and pin are zero if absent or invalid, and under a profile without pins.
	oldPin, pin version.Version
	worker      *Worker // the pool's existing object, nil if unknown
	order       int     // sorts the findings about pools
}

// String is the subject of findings, "MachineDeployment/md-0".
func (p *Pool) String() string { return p.Lane.String() + "/" + p.Name }

func (p *Pool) existsBeforeAndAfter() bool { return p.Old != nil && p.New != nil }

// entry returns the new entry, or the old one of a removed pool.
func (p *Pool) entry() *Entry {
	return cmp.Or(p.New, p.Old)
}

// isPinned reports whether the pool has a pin after the change, and wasPinned whether before.
func (p *Pool) isPinned() bool  { return !p.pin.IsZero() }
func (p *Pool) wasPinned() bool { return !p.oldPin.IsZero() }

// isNeverPinned reports whether the pool follows the topology version before and after the change.
func (p *Pool) isNeverPinned() bool { return !p.isPinned() && !p.wasPinned() }

// pinEdit is what a change does to a pin.
type pinEdit int

const (
	noPinEdit pinEdit = iota
	// pinAdded takes an existing pool off the topology version. It must roll nothing.
	pinAdded
	// pinChanged gives a pin another value. Raising it rolls that pool only.
	pinChanged
	// pinRemoved returns a pool to the topology version.
	pinRemoved
	// addedWithPin is a new pool that has a pin from the start.
	addedWithPin
)

// pinEdit compares the pins as text, because two spellings of one version give different templates.
func (p *Pool) pinEdit() pinEdit {
	switch {
	case p.New == nil:
		return noPinEdit // the pool is deleted, not unpinned
	case p.New.pin.isSetButInvalid():
		return noPinEdit
	case version.SameText(p.oldPin, p.pin):
		return noPinEdit
	case p.Old == nil:
		return addedWithPin
	case !p.wasPinned():
		return pinAdded
	case !p.isPinned():
		return pinRemoved
	}
	return pinChanged
}

func (p *Pool) isPinEdited() bool  { return p.pinEdit() != noPinEdit }
func (p *Pool) isFirstPin() bool   { return p.pinEdit() == pinAdded }
func (p *Pool) isPinChanged() bool { return p.pinEdit() == pinChanged }
func (p *Pool) isPinRemoved() bool { return p.pinEdit() == pinRemoved }

// isPinRaised reports whether an existing pin goes up, or to another build.
func (p *Pool) isPinRaised() bool {
	if !p.isPinChanged() {
		return false
	}
	order := version.Compare(p.pin, p.oldPin, version.BuildTags)
	return order == version.Greater || order == version.Unordered
}
