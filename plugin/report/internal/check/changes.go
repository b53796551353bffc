package check

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/gate/advisory"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/gate/evaluate"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
)

// unaccounted lists the changed objects and files that no rule evaluated.
func (d *Check) unaccounted() []evaluate.Change {
	return lists.Filter(d.Changes, evaluate.Change.NeedsApproval)
}

// caveats are what a verdict leaves out although the change passes the gate.
func (d *Check) caveats() []string {
	var parts []string
	scaled := 0
	for i := range d.Rollouts {
		scaled += d.Rollouts[i].ScaledDown
	}
	for i := range d.NodePools {
		scaled += d.NodePools[i].ScaledDown
	}
	if scaled > 0 {
		parts = append(parts, "scales down by "+display.Count(scaled, "machine"))
	}
	if names := advisory.Changed(d.Result.Findings); len(names) == 1 {
		parts = append(parts, "the controller "+names[0]+" changes")
	} else if len(names) > 1 {
		parts = append(parts, "the controllers "+lists.Few(names, 2)+" change")
	}
	if pools := d.restingOnPins(); len(pools) == 1 {
		parts = append(parts, "assumes that Cluster API honors the pin of "+pools[0])
	} else if len(pools) > 1 {
		parts = append(parts, "assumes that Cluster API honors the pins of "+display.Count(len(pools), "pool"))
	}
	if list := d.disposed(evaluate.NotCovered); len(list) > 0 {
		parts = append(parts, "not covered: "+display.SomeOf(list, 2, func(c evaluate.Change) string { return c.Kind + " " + c.Name }))
	}
	if list := d.disposed(evaluate.Excluded); len(list) > 0 {
		parts = append(parts, display.Count(len(list), "change")+" excluded")
	}
	if d.deletionsUnchecked {
		parts = append(parts, "deletions were not checked")
	}
	return parts
}

// restingOnPins names the pools that a pin keeps from an upgrade, or upgrades by itself. No
// release of Cluster API is known to do either.
func (d *Check) restingOnPins() []string {
	var out []string
	for _, c := range d.Clusters {
		if c.Refused || c.Headroom == nil {
			continue
		}
		var pools []string
		for _, stay := range c.Stays {
			if stay.Why == "pinned" {
				_, name, _ := strings.Cut(stay.Pool, "/")
				pools = append(pools, name)
			}
		}
		out = append(out, lists.Distinct(append(pools, raisedPins(c.Change)...))...)
	}
	return out
}

// raisedPins names the pools that roll to a version of their own.
func raisedPins(c *topology.Change) (pools []string) {
	if c.Old == nil { // a new fleet would pay for owners of which none rolls
		return nil
	}
	for _, owner := range c.Owners() {
		if strings.HasPrefix(owner.Field, "spec.topology.workers.") {
			pools = append(pools, owner.Pool)
		}
	}
	return pools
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
		p.Line("  " + same[0].Disposition.String())
		for _, c := range same {
			p.Line(p.Wrap(display.Clean(display.Joined(" in ", c.Title(), c.Target)+": "+c.Reason), "    ", "      "))
		}
	}
}
