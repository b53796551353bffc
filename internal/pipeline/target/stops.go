package target

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
)

// FindStops finds the stops that the change introduces. A stop is a fault that keeps Flux or Argo CD from
// applying a whole Kustomization or Application, such as an unset variable, or a dependsOn that names
// nothing. Dependencies are checked only with hasAllUnits, since a missing one may otherwise just be unseen.
func FindStops(c *Comparison, hasAllUnits bool) {
	for _, u := range c.Head {
		u.newStops = stopsNotInBase(u)
	}
	if hasAllUnits {
		c.findLostDependencies()
	}
}

// NewStops lists the stops of a unit that the base did not have.
func NewStops(u *Unit) []render.Stop { return u.newStops }

// stopsNotInBase omits each stop that the unit has in the base too: either the unit was already broken, or
// something in the cluster prevents the fault.
func stopsNotInBase(u *Unit) []render.Stop {
	stops := slices.Concat(u.Stops(), failuresOfUnrelatedUnit(u))
	if u.OtherSide == nil || len(stops) == 0 {
		return stops
	}
	if slices.ContainsFunc(u.OtherSide.Gaps, func(gap render.Gap) bool { return gap.Cause.FailsForReal() }) {
		return nil // it did not build before either
	}
	return subtractStops(stops, u.OtherSide.Stops())
}

// subtractStops returns the stops of the head that no stop of the base accounts for. They are matched by
// kind and subject, because lines and files may move.
func subtractStops(head, base []render.Stop) []render.Stop {
	type fault struct {
		kind    render.StopKind
		subject string
	}
	old := map[fault][]render.Stop{}
	for _, stop := range base {
		key := fault{stop.Kind, stop.Subject}
		old[key] = append(old[key], stop)
	}

	var added []render.Stop
	for _, stop := range head {
		key := fault{stop.Kind, stop.Subject}
		switch same := old[key]; {
		case len(same) == 0:
			added = append(added, stop)
		case stop.IsCertain() && !same[0].IsCertain():
			added = append(added, stop) // it was only possible before
		case stop.Kind == render.UnsetVariable:
			// A variable that was unset before accounts for any number of uses.
		default:
			old[key] = same[1:] // any other old stop accounts for one new stop
		}
	}
	return added
}

// failuresOfUnrelatedUnit returns the new build failures of a unit that --unrelated names. It has no
// machines, but a unit with pools may wait for it.
func failuresOfUnrelatedUnit(u *Unit) []render.Stop {
	if !u.IsClaimedUnrelated() {
		return nil
	}
	if u.OtherSide == nil || u.OtherSide.FromCluster {
		return nil
	}

	var stops []render.Stop
	for _, gap := range u.Gaps {
		if gap.Cause != render.Broken || slices.ContainsFunc(u.OtherSide.Gaps, gap.Equal) {
			continue
		}
		stops = append(stops, render.Stop{Position: gap.Position, Kind: render.FailedBuild, Reason: wording.Unstored(gap.Reason), How: "fix this error, because pools depend on the build"})
	}
	return stops
}
