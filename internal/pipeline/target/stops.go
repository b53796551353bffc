package target

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
)

// NewStops lists what keeps the delivery tool from building a unit, and did not on the other side.
// A kind of fault that both sides have shows nothing: the unit was broken, or the cluster averts it.
func NewStops(u *Unit) []render.Stop {
	stops := render.StopsOf(u.Unit)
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
