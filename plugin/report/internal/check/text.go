package check

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/predict"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology/plan"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/document"
)

// writeOutlook tells of one Cluster.
func writeOutlook(p *display.Page, s Outlook) {
	p.Gap()
	p.Line(strings.TrimRight(p.Bold(display.Clean(s.Title()))+"  "+display.Clean(s.About()), " "))
	writeCourse(p, s)
}

// writeCourse tells what rolls, in which order, and what does not.
func writeCourse(p *display.Page, s Outlook) {
	if s.Change == nil {
		writeVerdicts(p, s)
		return
	}
	c := *s.Change
	if c.Paused() {
		p.Line(p.Wrap("the Cluster is paused: nothing of this happens before it is unpaused", "  ", "  "))
	}
	if fate := display.Clean(s.Fate()); c.Refused {
		p.Line(p.Red(p.Wrap(fate, "  ", "    ")))
	} else if fate != "" {
		p.Line(p.Wrap(fate, "  ", "    "))
	}
	writeVerdicts(p, s)
	for i, step := range s.Order() {
		if i == 0 && !s.creates() {
			p.Line("  in this order:")
		}
		p.Line(p.Wrap(step, "    ", "       "))
	}
	for _, text := range s.Remarks() {
		p.Line(p.Wrap(text, "  ", "    "))
	}
	if c.conditional() && len(c.Steps()) > 0 {
		p.Line(p.Wrap(p.Yellow("conditional")+": what could not be evaluated (below) may change these steps", "  ", "    "))
	}
	writeEdits(p, c.nextEdits())
}

// writeVerdicts says which machines are replaced, how many and why, then which are not.
func writeVerdicts(p *display.Page, s Outlook) {
	if s.refused() && !s.rolls() || s.creates() {
		return
	}
	yes, timed, unknown := s.Which(rollout.Yes), s.Which(Later), s.Which(rollout.Unknown)
	if Rank(s.Rollouts...) == len(Outcomes) {
		p.Line("  nothing rolls" + s.Proviso)
		writeRest(p, "creates", lists.Filter(s.Rollouts, isNew))
		return
	}
	writeReplaced(p, "deletes ", s.Which(Deleted))
	writeReplaced(p, "may delete ", lists.Filter(unknown, mayBeDeleted))
	writeReplaced(p, "rolls ", yes)
	writeReplaced(p, "rolls later ", timed)
	writeRest(p, "refused", s.Which(rollout.Refused))
	writeRest(p, "unknown whether it rolls", slices.DeleteFunc(unknown, mayBeDeleted))
	idle := s.Which(rollout.No)
	writeRest(p, "creates", lists.Filter(idle, isNew))
	writeRest(p, "does not roll"+s.Proviso, slices.DeleteFunc(idle, isNew))
}

func isNew(r rollout.Rollout) bool { return r.New }

// writeReplaced has a line for the pools of each cause, with their machines, and the cause below it.
func writeReplaced(p *display.Page, label string, list []rollout.Rollout) {
	for _, why := range reasons(list) {
		pools := why.Rollouts
		names := PoolList(pools, p.Wide)
		if len(pools) == 1 {
			only := pools[0]
			only.Machines = nil // the line begins with that number
			names = sized(only)
		}

		head := p.Yellow(label+machines(pools)) + Extended(pools)
		p.Line(p.Wrap(head+": "+display.Clean(names), "  ", "      "))
		writeReason(p, why)
	}
	for _, text := range allowances(list) {
		p.Line(p.Wrap(display.Clean(text), "  ", "    "))
	}
}

// writeReason gives a cause, where it is written, and how it gets to the machines.
func writeReason(p *display.Page, why reason) {
	if why.Text != "" {
		p.Line(p.Wrap(display.Clean(why.Text+document.Placed(why.At)), "    ", "      "))
	}
	if why.Via != "" {
		p.Line(p.Wrap("through "+display.Clean(why.Via), "    ", "      "))
	}
	if p.Wide {
		for _, text := range why.further() {
			p.Line(p.Wrap(display.Clean(text), "    ", "      "))
		}
	}
	effects := effectTexts(lists.Concat(why.Rollouts, templateEffects))
	if !p.Wide {
		effects = display.FirstFew(effects, shownExamples)
	}
	for _, text := range effects {
		p.Line(p.Wrap("template: "+display.Clean(text), "    ", "      "))
	}
	for _, text := range why.inside(p.Style) {
		p.Line(p.Wrap(display.Clean(text), "    ", "      "))
	}
}

// allowances says for which reasons machines may roll where that needs one.
func allowances(list []rollout.Rollout) []string {
	with := lists.Filter(list, func(r rollout.Rollout) bool { return r.Allowed != "" })
	return lists.Distinct(lists.Map(with, func(r rollout.Rollout) string { return "allowed: " + r.Allowed }))
}

func writeRest(p *display.Page, label string, list []rollout.Rollout) {
	if len(list) > 0 {
		p.Line(p.Wrap(label+": "+display.Clean(PoolList(list, p.Wide)), "  ", "    "))
	}
}

// PoolList names verdicts with their sizes; only the wide page names all of many.
func PoolList(verdicts []rollout.Rollout, wide bool) string {
	var parts []string
	for i, r := range verdicts {
		if i == longLane && !wide && len(verdicts) > longLane+1 {
			parts = append(parts, "and "+display.Thousands(len(verdicts)-longLane)+" more")
			break
		}
		parts = append(parts, sized(r))
	}
	return strings.Join(parts, ", ")
}

// writeNodePool says whether a HyperShift pool rolls.
func writeNodePool(p *display.Page, n predict.Change, proviso string) {
	p.Gap()
	p.Line(p.Bold(display.Clean("NodePool "+n.Namespace+"/"+n.Name)) + "  " + n.Change)
	p.Line("  " + NodePoolFate(n, proviso))
	for _, reason := range explained(n) {
		p.Line(p.Wrap(display.Clean(reason), "  - ", "    "))
	}
	if AnswerOf(*verdict.OfNodePool(n).Rollout) != Deleted {
		writeForecast(p, n.Forecast)
	}
}

// writeForecast tells pass by pass what the operator does.
func writeForecast(p *display.Page, f *nodepool.Forecast) {
	if f == nil {
		return
	}
	p.Line("  what the operator does:")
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
		p.Line(p.Wrap(display.Clean(text), "    "+strconv.Itoa(i+1)+". ", "       "))
	}
	if f.NextEdit != "" {
		p.Line(p.Wrap("next edit safe "+f.NextEdit, "  ", "    "))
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
	return display.Clean(text)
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

func stayText(s topology.Stay) string {
	text := fmt.Sprintf("%s stays at %s (%s)", s.Pool, s.Version, s.Why)
	if s.Why != "pinned" {
		return display.Clean(text)
	}
	switch s.Headroom {
	case 0:
		text += ", no headroom left: the next minor is refused until it is raised"
	default:
		text += ", " + display.Count(s.Headroom, "minor") + " of headroom left"
	}
	return display.Clean(text)
}

func writeEdits(p *display.Page, list []string) {
	if len(list) == 0 {
		return
	}
	p.Line("  " + p.Cyan("what to do instead, in this order:"))
	for i, text := range list {
		p.Line(p.Wrap(display.Clean(text), "    "+strconv.Itoa(i+1)+". ", "       "))
	}
}
