package target

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// pairUnits finds the same Kustomization, HelmRelease or other unit in head and base, and links the two
// through OtherSide. A unit that stays unpaired is new or removed.
func (c *Comparison) pairUnits() {
	for _, keyOf := range pairingRules {
		c.pairBy(keyOf)
	}
	c.findSuccessors()
	c.findReplacements()
}

// pairingKey is what two units must have in common to be paired. A rule leaves the other fields empty.
type pairingKey struct {
	id     render.ID
	target Key
	folder string
	// digest covers the inputs of the unit.
	digest string
}

// pairingRules go from the strictest match to the loosest. Names alone are not enough, because the folders
// of several clusters may each have a HelmRelease cni.
var pairingRules = []func(*Unit) pairingKey{
	// The unit is unchanged.
	func(u *Unit) pairingKey {
		return pairingKey{id: u.ID, target: u.Target, folder: u.ManagementClusterPath, digest: u.ChangeDigest}
	},
	// It is edited.
	func(u *Unit) pairingKey {
		return pairingKey{id: u.ID, target: u.Target, folder: u.ManagementClusterPath}
	},
	// It has moved without an edit. For a plain folder, that changes its name.
	func(u *Unit) pairingKey {
		return pairingKey{id: render.ID{Kind: u.Kind}, target: u.Target, digest: u.ChangeDigest}
	},
	// It has moved within its target, and is edited.
	func(u *Unit) pairingKey { return pairingKey{id: u.ID, target: u.Target} },
	// It has another destination.
	func(u *Unit) pairingKey { return pairingKey{id: u.ID, folder: u.Target.Folder} },
}

// pairBy pairs the remaining units that have equal keys, in their order.
func (c *Comparison) pairBy(keyOf func(*Unit) pairingKey) {
	isUnpaired := func(u *Unit) bool { return u.OtherSide == nil && !u.Undelivered }
	unpaired := lists.Filter(c.Base, isUnpaired)
	baseByKey := make(map[pairingKey][]*Unit, len(unpaired))
	for _, base := range unpaired {
		key := keyOf(base)
		baseByKey[key] = append(baseByKey[key], base)
	}

	for _, head := range lists.Filter(c.Head, isUnpaired) {
		key := keyOf(head)
		if matches := baseByKey[key]; len(matches) > 0 {
			pair(head, matches[0])
			baseByKey[key] = matches[1:]
		}
	}
}

func pair(head, base *Unit) {
	head.OtherSide, base.OtherSide = base, head
	// With --unrelated, the user claims that a unit has no pools. Pools in either revision refute that.
	head.RefuteByPeer(base.Unit)
	base.RefuteByPeer(head.Unit)
}
