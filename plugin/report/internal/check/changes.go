package check

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
)

// unaccounted lists the changed objects and files that no rule evaluated.
func (d *Check) unaccounted() []evaluate.Change {
	return lists.Filter(d.Changes, evaluate.Change.NeedsApproval)
}

// disposed lists the changes with a disposition, without the files that their units stand for.
func (d *Check) disposed(as evaluate.Disposition) []evaluate.Change {
	return lists.Filter(d.Changes, func(c evaluate.Change) bool { return c.Disposition == as && !c.OfUnit })
}

// writeDispositions writes, under -o wide, why each change passes or fails.
func writeDispositions(p *display.Page, d *Check) {
	if !p.Wide || len(d.Changes) == 0 {
		return
	}
	p.Gap()
	p.Line(p.Bold("Changes"))
	for _, same := range lists.Groups(d.Changes, func(c evaluate.Change) evaluate.Disposition { return c.Disposition }) {
		p.Line("  " + dispositionText(same[0].Disposition))
		for _, c := range same {
			p.Line(p.Wrap(display.Clean(display.Joined(" in ", c.Title(), c.Target)+": "+c.Reason), "    ", "      "))
		}
	}
}

func dispositionText(d evaluate.Disposition) string {
	if d == evaluate.Unaccounted {
		return "not evaluated"
	}
	return d.String()
}
