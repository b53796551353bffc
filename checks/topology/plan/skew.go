package plan

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// heldPools names the pools that a pin (their own version) or an annotation keeps from a new topology version.
func heldPools(in Input) []string {
	out := []string{}
	if !in.Bumps() { // the topology version stays
		return out
	}
	for _, p := range in.Pools {
		switch {
		case p.Presence == Removed: // deleted, so not held
		case p.isPinned() && !version.SameNormalForm(p.Pin, in.To), p.isDeferred() && !version.SameNormalForm(p.Running, in.To):
			out = append(out, p.String())
		}
	}
	return out
}

// leastHeadroom returns the lowest Headroom of all pinned pools, or nil.
func leastHeadroom(in Input) *int {
	var least *int
	for _, p := range in.Pools {
		if p.Presence == Removed || !p.isPinned() || !version.SameMajor(p.Pin, in.To) {
			continue
		}
		if room := Headroom(in.To, p.Pin); least == nil || room < *least {
			least = &room
		}
	}
	return least
}

// Headroom returns how many more minors a control plane may go up before a worker is too far behind. It
// is negative if the worker already is.
func Headroom(controlPlane, worker version.Version) int {
	return version.MaxSkew - version.Skew(controlPlane, worker)
}

// FirstViolation returns the first version in the control plane's upgrade at which a worker that stays
// behind violates the skew policy. ok is false if there is none, or no plan.
func FirstViolation(in Input, worker version.Version) (at version.Version, ok bool) {
	steps, err := controlPlaneSteps(in)
	if err != nil {
		return version.Version{}, false
	}
	return lists.Find(steps, func(s version.Version) bool { return !version.SameMajor(s, worker) || Headroom(s, worker) < 0 })
}
