package target

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
)

// NewStops lists what keeps the delivery tool from building a unit, and did not on the other side.
// A kind of fault that both sides have shows nothing: the unit was broken, or the cluster averts it.
func NewStops(u *Unit) []render.Stop {
	stops := slices.Concat(render.StopsOf(u.Unit), excusedFailures(u))
	if u.Peer == nil || len(stops) == 0 {
		return stops
	}
	if slices.ContainsFunc(u.Peer.Gaps, func(gap render.Gap) bool { return gap.Cause.FailsForReal() }) {
		return nil
	}

	had := map[render.StopKind]bool{}
	for _, stop := range render.StopsOf(u.Peer.Unit) {
		had[stop.Kind] = true
	}
	return lists.Filter(stops, func(stop render.Stop) bool { return !had[stop.Kind] })
}

// excusedFailures are the new faults of a unit that --unrelated names. It makes no machines,
// but a unit with pools may wait for it.
func excusedFailures(u *Unit) []render.Stop {
	if !render.IsClaimedUnrelated(u.Unit) {
		return nil
	}
	if u.Peer == nil || u.Peer.Observed {
		return nil
	}

	var stops []render.Stop
	for _, gap := range u.Gaps {
		if gap.Cause != render.Broken || slices.ContainsFunc(u.Peer.Gaps, gap.Equal) {
			continue
		}
		stops = append(stops, render.Stop{Position: gap.Position, Kind: render.FailedBuild, Reason: gap.Reason, How: "repair it, since pools depend on it"})
	}
	return stops
}
