package render

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
)

// OtherManagersLink stands for any object of another node manager or of the setting machineKinds, among those that a
// gap lists. The gate decides whether that matters, because it depends on the base.
var OtherManagersLink = kinds.Link{Kind: "object of another node manager", Name: ComputedName}

// Kinds returns the kinds that matter to the run. A unit from a cluster knows only the built-in ones.
func (u *Unit) Kinds() kinds.Set {
	if g := u.Graph(); g != nil {
		return g.Kinds
	}
	return nil
}

// ReachesOtherManager reports whether the output of a unit has or embeds an object of another node manager.
func (u *Unit) ReachesOtherManager() bool {
	set := u.Kinds()
	return slices.ContainsFunc(u.Objects, func(o *Object) bool { return set.ReachesOtherManager(o.Object) })
}
