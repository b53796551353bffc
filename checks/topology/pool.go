package topology

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology/plan"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// Pool is one entry of the topology on both sides, with the object made of it.
type Pool struct {
	Lane     plan.Lane
	Name     string
	Old, New *Entry // nil where the side does not have it
	// oldPin and pin are the pins that count: none under a profile without pins,
	// and none that is no version.
	oldPin, pin version.Version
	worker      *Worker // nil when not observed
	order       int
}

// String is the subject of findings, "MachineDeployment/md-0".
func (p *Pool) String() string { return p.Lane.String() + "/" + p.Name }

// kept reports whether both sides have the pool.
func (p *Pool) kept() bool { return p.Old != nil && p.New != nil }

// entry is the new side, or the old one of a removed pool.
func (p *Pool) entry() *Entry {
	if p.New != nil {
		return p.New
	}
	return p.Old
}

// pinned reports whether the pool has a pin after the change, and wasPinned whether before.
func (p *Pool) pinned() bool    { return !p.pin.IsZero() }
func (p *Pool) wasPinned() bool { return !p.oldPin.IsZero() }

// clusterManaged reports whether the pool follows the topology version on both sides.
func (p *Pool) clusterManaged() bool { return !p.pinned() && !p.wasPinned() }

// pinEdit is what a change does to a pin. The proposal's workflow is pin, diverge, unpin.
type pinEdit int

const (
	noPinEdit pinEdit = iota
	// firstSet opts a pool out of cluster-managed versioning, and must roll nothing.
	firstSet
	// diverge gives a pin another value. Raising it rolls that pool only.
	diverge
	// unpin returns a pool to cluster-managed versioning.
	unpin
	// addedWithPin is a new pool, which the proposal does not cover.
	addedWithPin
)

// pinEdit goes by the text: two spellings of one version make different templates.
func (p *Pool) pinEdit() pinEdit {
	switch {
	case p.New == nil:
		return noPinEdit // the pool is deleted, not unpinned
	case p.New.pin.unreadable():
		return noPinEdit
	case version.SameString(p.oldPin, p.pin):
		return noPinEdit
	case p.Old == nil:
		return addedWithPin
	case !p.wasPinned():
		return firstSet
	case !p.pinned():
		return unpin
	}
	return diverge
}

func (p *Pool) pinEdited() bool  { return p.pinEdit() != noPinEdit }
func (p *Pool) firstPin() bool   { return p.pinEdit() == firstSet }
func (p *Pool) pinChanged() bool { return p.pinEdit() == diverge }
func (p *Pool) unpinned() bool   { return p.pinEdit() == unpin }

// raised reports whether an existing pin goes up, or to another build.
func (p *Pool) raised() bool {
	if !p.pinChanged() {
		return false
	}
	order := version.Compare(p.pin, p.oldPin, version.BuildTags)
	return order == version.Greater || order == version.Unordered
}
