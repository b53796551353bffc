package check

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
)

// unevaluatedChanges lists the changed objects and files that no rule evaluated.
func (d *Check) unevaluatedChanges() []evaluate.Change {
	return lists.Filter(d.Changes, evaluate.Change.NeedsApproval)
}

// changesWithDisposition lists the changes that the gate accounted for in the given way. It leaves out
// files whose unit is listed instead.
func (d *Check) changesWithDisposition(disposition evaluate.Disposition) []evaluate.Change {
	return lists.Filter(d.Changes, func(c evaluate.Change) bool { return c.Disposition == disposition && !c.OfUnit })
}

// writeChangeList writes, under -o wide, why each change passes or fails.
func writeChangeList(p *display.Page, d *Check) {
	if !p.Wide || len(d.Changes) == 0 {
		return
	}
	p.Heading("Changes")
	for _, same := range lists.GroupBy(d.Changes, func(c evaluate.Change) evaluate.Disposition { return c.Disposition }) {
		p.Line("  " + dispositionText(same[0].Disposition))
		for _, c := range same {
			p.Line(p.Wrap(display.Clean(display.JoinNonEmpty(" in ", c.Title(), c.Target)+": "+c.Reason), "    ", "      "))
		}
	}
}

func dispositionText(d evaluate.Disposition) string {
	if d == evaluate.Unaccounted {
		return "not evaluated"
	}
	return d.String()
}
