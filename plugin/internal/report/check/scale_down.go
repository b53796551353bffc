package check

import (
	"slices"
	"strconv"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
)

// hasGatedScaleDown reports whether a pool shrinks, and the setting gateScaleDown demands an approval for
// that. The report then names the pool and its new size, where it otherwise only counts the machines that go.
func hasGatedScaleDown(r rollout.Rollout) bool { return r.GatedScaleDown != nil }

// hasUnreadableSize reports whether a gated scale-down is only possible, as when the size is encrypted.
func hasUnreadableSize(r rollout.Rollout) bool {
	return hasGatedScaleDown(r) && r.GatedScaleDown.To == nil
}

// scaleDownText returns a part of the verdict, such as "scales down prod/web to 4, which deletes 40 machines".
func scaleDownText(pools []rollout.Rollout) string {
	verb := "scales down "
	if slices.ContainsFunc(pools, func(r rollout.Rollout) bool { return r.GatedScaleDown.MayKeepAllMachines() }) {
		verb = "may scale down "
	}
	if len(pools) > 1 {
		if unreadable := len(lists.Filter(pools, hasUnreadableSize)); unreadable > 0 {
			return "may scale down " + display.Count(len(pools), "pool") + deletedMachinesText(pools) + "; " + display.Count(unreadable, "new size") + " cannot be read"
		}
		return verb + display.Count(len(pools), "pool") + deletedMachinesText(pools)
	}

	name := display.Clean(display.JoinNonEmpty(" in ", verdict.ShortName(&pools[0]), pools[0].Folder))
	if to := pools[0].GatedScaleDown.To; to != nil {
		return verb + name + " to " + strconv.Itoa(*to) + deletedMachinesText(pools)
	}
	return "may scale down " + name + ", whose new size cannot be read"
}

// deletedMachinesText counts the machines that go from the pools whose old and new sizes are known. It
// returns "" if there are none.
func deletedMachinesText(pools []rollout.Rollout) string {
	machines, verb := 0, ", which deletes "
	for _, r := range pools {
		if s := r.GatedScaleDown; s.From != nil && s.To != nil {
			machines += *s.From - *s.To
		} else {
			verb = ", which deletes at least "
		}
	}
	if machines <= 0 {
		return ""
	}
	return verb + display.Count(machines, "machine")
}

// nodePoolScaleDownText returns the start of a NodePool's verdict, or "" without a gated scale-down.
func nodePoolScaleDownText(r rollout.Rollout) string {
	switch {
	case !hasGatedScaleDown(r):
		return ""
	case hasUnreadableSize(r):
		return "may be scaled down"
	case r.GatedScaleDown.MayKeepAllMachines():
		return "may be scaled down to " + strconv.Itoa(*r.GatedScaleDown.To)
	}
	return "is scaled down to " + strconv.Itoa(*r.GatedScaleDown.To)
}

// writeScaleDowns writes a line for each pool that shrinks, with the state of its approval.
func writeScaleDowns(p *display.Page, pending pendingApprovals, pools []rollout.Rollout) {
	for i, r := range pools {
		switch only := pools[i : i+1]; {
		case hasGatedScaleDown(r):
			p.Line(p.Wrap(p.Yellow(scaleDownText(only))+document.PlaceSuffix(r.GatedScaleDown.Position), "  ", "    "))
			writeApprovals(p, pending, filterByAnswer(only, rollout.No), "    ") // A pool that also rolls has its state there.
		case r.ScaledDown > 0:
			p.Line(p.Wrap("scales down "+display.Clean(r.Label())+" by "+display.Count(r.ScaledDown, "machine"), "  ", "    "))
		}
	}
}
