package check

import (
	"strconv"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
)

// With the setting gateScaleDown, a pool may need an approval although it does not roll. The report
// then names that pool and its new size, where it otherwise only counts the machines that go.

func hasGatedScaleDown(r rollout.Rollout) bool { return r.GatedScaleDown != nil }

// scaleDownText returns a part of the verdict, such as "scales down prod/web to 0".
func scaleDownText(pools []rollout.Rollout) string {
	if len(pools) > 1 {
		return "scales down " + display.Count(len(pools), "pool")
	}

	name := display.Clean(verdict.ShortName(&pools[0]))
	if to := pools[0].GatedScaleDown.To; to != nil {
		return "scales down " + name + " to " + strconv.Itoa(*to)
	}
	return "may scale down " + name
}

// writeScaleDowns writes a line for each gated scale-down, and the reasons for which they are allowed.
func writeScaleDowns(p *display.Page, pools []rollout.Rollout) {
	gated := lists.Filter(pools, hasGatedScaleDown)
	for i := range gated {
		p.Line(p.Wrap(p.Yellow(scaleDownText(gated[i:i+1])), "  ", "    "))
	}

	// The reason for a pool that also rolls is written with its rollout.
	for _, text := range approvalLines(filterByAnswer(gated, rollout.No)) {
		p.Line(p.Wrap(display.Clean(text), "  ", "    "))
	}
}
