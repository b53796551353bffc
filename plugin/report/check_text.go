package report

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology/nodepools"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology/plan"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/version"
)

// outlook tells of one Cluster.
func (p *page) outlook(s outlook) {
	p.gap()
	p.line(strings.TrimRight(p.Bold(Clean(s.title()))+"  "+Clean(s.about()), " "))
	p.course(s)
}

// course tells what rolls, in which order, and what does not.
func (p *page) course(s outlook) {
	if s.change == nil {
		p.verdicts(s)
		return
	}
	c := *s.change
	if c.Paused() {
		p.line(p.Wrap("the Cluster is paused: nothing of this happens before it is unpaused", "  ", "  "))
	}
	if fate := Clean(s.fate()); c.Refused {
		p.line(p.Red(p.Wrap(fate, "  ", "    ")))
	} else if fate != "" {
		p.line(p.Wrap(fate, "  ", "    "))
	}
	p.verdicts(s)
	for i, step := range s.order() {
		if i == 0 && !s.creates() {
			p.line("  in this order:")
		}
		p.line(p.Wrap(step, "    ", "       "))
	}
	for _, text := range c.stays() {
		p.line(p.Wrap(text, "  ", "    "))
	}
	if stalled := c.stalled(); stalled != "" {
		p.line(p.Wrap("then it stops: "+Clean(stalled), "  ", "    "))
	}
	if c.conditional() && len(c.Steps()) > 0 {
		p.line(p.Wrap(p.Yellow("conditional")+": what could not be evaluated (below) may change these steps", "  ", "    "))
	}
	p.edits(c.nextEdits())
}

// verdicts says which machines are replaced, how many and why, then which are not.
func (p *page) verdicts(s outlook) {
	if s.refused() && !s.rolls() || s.creates() {
		return
	}
	yes, timed, unknown := s.which(rollout.Yes), s.which(later), s.which(rollout.Unknown)
	if rank(s.rollouts...) == len(outcomes) {
		p.line("  nothing rolls" + s.proviso)
		return
	}
	p.replaced("deletes ", s.which(deleted))
	p.replaced("may delete ", lists.Filter(unknown, mayBeDeleted))
	p.replaced("rolls ", yes)
	p.replaced("rolls later ", timed)
	p.rest("refused", s.which(rollout.Refused))
	p.rest("not known whether it rolls", slices.DeleteFunc(unknown, mayBeDeleted))
	p.rest("does not roll"+s.proviso, s.which(rollout.No))
}

// replaced counts what rolls, and says why.
func (p *page) replaced(label string, list []rollout.Rollout) {
	if len(list) == 0 {
		return
	}
	p.line("  " + p.Yellow(label+machines(list)) + extended(list))
	for _, why := range reasons(list) {
		p.because(poolList(why.Rollouts, p.Wide), why)
	}
	for _, text := range allowed(list) {
		p.line(p.Wrap(Clean(text), "  ", "    "))
	}
}

// because says what rolls for one cause, where that is written, and how it gets
// there.
func (p *page) because(what string, why reason) {
	p.line(p.Wrap(Clean(what), "    ", "    "))
	if why.Text != "" {
		p.line(p.Wrap(Clean(why.Text+placed(why.At)), "      ", "        "))
	}
	if why.Via != "" {
		p.line(p.Wrap("through "+Clean(why.Via), "      ", "        "))
	}
	if p.Wide {
		for _, text := range why.further() {
			p.line(p.Wrap(Clean(text), "      ", "        "))
		}
	}
	effects := effectTexts(lists.Concat(why.Rollouts, templateEffects))
	if !p.Wide {
		effects = firstFew(effects, shownExamples)
	}
	for _, text := range effects {
		p.line(p.Wrap("template: "+Clean(text), "      ", "        "))
	}
	for _, text := range why.inside(p.Style) {
		p.line(p.Wrap(Clean(text), "      ", "        "))
	}
}

// allowed says for which reasons machines may roll where that needs one.
func allowed(list []rollout.Rollout) []string {
	with := lists.Filter(list, func(r rollout.Rollout) bool { return r.Allowed != "" })
	return lists.Distinct(lists.Map(with, func(r rollout.Rollout) string { return "allowed: " + r.Allowed }))
}

func (p *page) rest(label string, list []rollout.Rollout) {
	if len(list) > 0 {
		p.line(p.Wrap(label+": "+Clean(poolList(list, p.Wide)), "  ", "    "))
	}
}

// poolList names verdicts with their sizes; only the wide page names all of many.
func poolList(verdicts []rollout.Rollout, wide bool) string {
	var parts []string
	for i, r := range verdicts {
		if i == longLane && !wide && len(verdicts) > longLane+1 {
			parts = append(parts, "and "+thousands(len(verdicts)-longLane)+" more")
			break
		}
		parts = append(parts, sized(r))
	}
	return strings.Join(parts, ", ")
}

// nodePool says whether a HyperShift pool rolls.
func (p *page) nodePool(n nodepools.Change, proviso string) {
	p.gap()
	p.line(p.Bold(Clean("NodePool "+n.Namespace+"/"+n.Name)) + "  " + n.Change)
	p.line("  " + fate(n, proviso))
	for _, reason := range explained(n) {
		p.line(p.Wrap(Clean(reason), "  - ", "    "))
	}
	p.forecast(n.Forecast)
}

// forecast tells pass by pass what the operator does.
func (p *page) forecast(f *nodepool.Forecast) {
	if f == nil {
		return
	}
	p.line("  what the operator does:")
	state := f.From
	for i, pass := range f.Passes {
		text := strings.Join(pass.Does, "; ")
		switch {
		case pass.State == state || pass.State == nodepool.Undetermined:
		case state == nodepool.Undetermined:
			text = string(pass.State) + ": " + text
		default:
			text = string(state) + " becomes " + string(pass.State) + ": " + text
		}
		state = pass.State
		p.line(p.Wrap(Clean(text), "    "+strconv.Itoa(i+1)+". ", "       "))
	}
	if f.NextEdit != "" {
		p.line(p.Wrap("next edit safe "+f.NextEdit, "  ", "    "))
	}
}

// stepText is a step as a sentence; at is where the control plane is before it.
func stepText(s plan.Step, at *version.Version) string {
	var text string
	switch {
	case s.Target != plan.ControlPlane:
		text = poolsText(s)
	case s.Create:
		text = "create the control plane at " + s.To
	case at.String() == s.To:
		text = "control plane finishes " + s.To
	default:
		text = "control plane " + at.String() + " -> " + s.To
	}
	if to, err := version.ParseTolerant(s.To); err == nil && s.Target == plan.ControlPlane {
		*at = to
	}
	if s.Parallel {
		text += ", at the same time"
	}
	return Clean(text)
}

// poolsText names the pools of a step, lane by lane.
func poolsText(s plan.Step) string {
	var lanes []string
	for _, lane := range []struct {
		kind    string
		batches [][]string
	}{{"MachineDeployment", s.MachineDeployments}, {"MachinePool", s.MachinePools}} {
		if len(lane.batches) > 0 {
			lanes = append(lanes, laneText(lane.kind, lane.batches))
		}
	}
	text := strings.Join(lanes, "; side by side ")
	switch {
	case s.Target == plan.Delete:
		return "delete " + text
	case s.Create:
		return "create at " + s.To + ": " + text
	}
	return "roll to " + s.To + ": " + text
}

// longLane is how many batches a line names before it counts the rest.
const longLane = 8

func laneText(kind string, batches [][]string) string {
	total := 0
	var parts []string
	for i, batch := range batches {
		total += len(batch)
		if i < longLane {
			parts = append(parts, batchText(batch))
		}
	}
	text := strings.Join(parts, ", then ")
	if len(batches) > longLane {
		text += fmt.Sprintf(", and so on up to %s", batchText(batches[len(batches)-1]))
	}
	if total > 1 {
		kind += "s"
	}
	if total > longLane {
		kind = strconv.Itoa(total) + " " + kind
	}
	return kind + " " + text
}

func batchText(names []string) string {
	if len(names) <= longLane {
		return strings.Join(names, " + ")
	}
	return strings.Join(names[:longLane], " + ") + fmt.Sprintf(" + %d more", len(names)-longLane)
}

// stays lists the pools that do not follow.
func (c CheckedCluster) stays() []string {
	if c.Refused {
		return nil
	}
	return lists.Map(c.Stays, stayText)
}

func stayText(s topology.Stay) string {
	text := fmt.Sprintf("%s stays at %s (%s)", s.Pool, s.Version, s.Why)
	if s.Why != "pinned" {
		return Clean(text)
	}
	switch s.Headroom {
	case 0:
		text += ", no headroom left: the next minor is refused until it is raised"
	default:
		text += ", " + count(s.Headroom, "minor") + " of headroom left"
	}
	return Clean(text)
}

func (p *page) edits(list []string) {
	if len(list) == 0 {
		return
	}
	p.line("  " + p.Cyan("what to do instead, in this order:"))
	for i, text := range list {
		p.line(p.Wrap(Clean(text), "    "+strconv.Itoa(i+1)+". ", "       "))
	}
}
