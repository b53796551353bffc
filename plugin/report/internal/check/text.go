package check

import (
	"slices"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/document"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/said"
)

// writeClusterSummary writes the paragraph about one Cluster in the text report of `check`:
//
//	Cluster prod/shop
//	  deletes 3 machines: jobs
//	    HelmRelease prod/batch is removed
//	  rolls 3 machines: web
//	    spec.template.spec.type cx23 -> cx33 (values.yaml:3:7)
//	  creates: gpu (3)
//	  does not roll: db (3)
func writeClusterSummary(p *display.Page, record *said.Record, s ClusterSummary) {
	p.BlankLine()
	p.Line(strings.TrimRight(p.Bold(display.Clean(s.Title()))+"  "+display.Clean(s.ChangeText()), " "))
	writeClusterDetails(p, record, s)
	if s.Change != nil {
		writeNextEdits(p, record, s)
	}
}

// writeClusterDetails writes what rolls, in which order, and what does not.
func writeClusterDetails(p *display.Page, record *said.Record, s ClusterSummary) {
	if s.Change == nil { // Without a topology, there is no upgrade plan.
		writePoolOutcomes(p, record, s)
		return
	}
	c := *s.Change
	if c.Paused() {
		p.Line(p.Wrap("the Cluster is paused: the change takes effect only after you unpause the Cluster", "  ", "  "))
	}
	whyNotPlanned := display.Clean(s.WhyNotPlanned())
	if c.Stuck != "" && record.HasStated(document.About(c.New.Ref(), ""), c.Stuck) {
		whyNotPlanned = "accepted, but the upgrade cannot be planned (see the error above)"
	}
	if c.Refused {
		p.Line(p.Red(p.Wrap(whyNotPlanned, "  ", "    ")))
	} else if whyNotPlanned != "" {
		p.Line(p.Wrap(whyNotPlanned, "  ", "    "))
	}
	writePoolOutcomes(p, record, s)
	for i, step := range s.NumberedSteps() {
		if i == 0 && !s.isNewCluster() {
			p.Line("  in this order:")
		}
		p.Line(p.Wrap(step, "    ", "       "))
	}
	for _, text := range s.Remarks() {
		p.Line(p.Wrap(text, "  ", "    "))
	}
	if c.isConditional() && len(c.Steps()) > 0 {
		p.Line(p.Wrap(p.Yellow("these steps may change")+", because some checks lacked input", "  ", "    "))
	}
}

// writePoolOutcomes says which machines are replaced, how many and why, then which are not.
func writePoolOutcomes(p *display.Page, record *said.Record, s ClusterSummary) {
	hasNoEffect := s.isRefused() && !s.anyPoolRolls()
	if hasNoEffect || s.isNewCluster() {
		return
	}

	writeScaleDowns(p, s.Rollouts)
	rolling, later, unknown := s.PoolsWithAnswer(rollout.Yes), s.PoolsWithAnswer(Later), s.PoolsWithAnswer(rollout.Unknown)
	if noneAffected(s.Rollouts...) {
		p.Line("  nothing rolls" + s.Proviso)
		writePoolLine(p, "creates", lists.Filter(s.Rollouts, isNew))
		return
	}
	writePoolsByCause(p, record, "deletes ", s.PoolsWithAnswer(Deleted))
	writePoolsByCause(p, record, "may delete ", slices.DeleteFunc(lists.Filter(unknown, mayBeDeleted), isUnpruned))
	writePoolsByCause(p, record, "may delete ", lists.Filter(unknown, isUnpruned))
	writePoolsByCause(p, record, "rolls ", rolling)
	writePoolsByCause(p, record, "rolls later ", later)
	writePoolLine(p, "refused", s.PoolsWithAnswer(rollout.Refused))
	writePoolLine(p, "unknown whether it rolls", slices.DeleteFunc(unknown, mayBeDeleted))
	unaffected := s.PoolsWithAnswer(rollout.No)
	writePoolLine(p, "creates", lists.Filter(unaffected, isNew))
	writePoolLine(p, "does not roll"+s.Proviso, slices.DeleteFunc(unaffected, isNew))
}

// writePoolsByCause writes a line for the pools of each cause, with their machines, and the cause below it.
func writePoolsByCause(p *display.Page, record *said.Record, label string, list []rollout.Rollout) {
	for _, cause := range sharedCausesOf(list) {
		pools := cause.pools
		names := PoolList(pools, p.Wide)
		if len(pools) == 1 {
			only := pools[0]
			only.Machines = nil // the line begins with that number
			names = labelWithSize(only)
		}

		size := machineCountText(pools)
		if areEmpty(pools) {
			size = emptyPoolsText(pools)
		}
		head := p.Yellow(label+size) + UpdateExtensionCaveat(pools)
		if isUnpruned(pools[0]) {
			head += ", though that is unlikely"
		}
		text := head + ": " + display.Clean(names)
		if len(pools) == 1 && verdict.IsClusterWithoutMachines(pools[0]) {
			text = p.Yellow(label + labelWithSize(pools[0]) + ", with its control plane")
		}
		p.Line(p.Wrap(text, "  ", "      "))
		for _, line := range cause.lines(p.Style) {
			p.Line(p.Wrap(record.Abbreviated(line), "    ", "      "))
		}
		cause.recordIn(record)
	}
	for _, text := range approvalLines(list) {
		p.Line(p.Wrap(display.Clean(text), "  ", "    "))
	}
}

// allowedPrefix introduces the reason that a user gave in an approval or an annotation.
const allowedPrefix = "allowed, with the reason: "

// approvalLines returns the distinct reasons for which the rollouts are allowed.
func approvalLines(list []rollout.Rollout) []string {
	approved := lists.Filter(list, func(r rollout.Rollout) bool { return r.Allowed != "" })
	return lists.Distinct(lists.Map(approved, func(r rollout.Rollout) string { return allowedPrefix + r.Allowed }))
}

func writePoolLine(p *display.Page, label string, list []rollout.Rollout) {
	if len(list) > 0 {
		p.Line(p.Wrap(label+": "+display.Clean(PoolList(list, p.Wide)), "  ", "    "))
	}
}

// writeNextEdits writes nothing if the fixes of the errors above have all the steps.
func writeNextEdits(p *display.Page, record *said.Record, s ClusterSummary) {
	edits := s.NextEdits()
	if !slices.ContainsFunc(edits, func(step string) bool { return !record.HasAdvised(step) }) {
		return
	}

	p.Line("  " + p.Cyan("what to do instead, in this order:"))
	for i, text := range edits {
		text = record.Advice(text, said.Step(i+1, s.namespace+"/"+s.name))
		p.Line(p.Wrap(display.Clean(text), "    "+strconv.Itoa(i+1)+". ", "       "))
	}
}
