package check

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology/plan"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/document"
)

// writeClusterSummary writes the paragraph about one Cluster in the text report of `check`.
func writeClusterSummary(p *display.Page, s ClusterSummary) {
	p.BlankLine()
	p.Line(strings.TrimRight(p.Bold(display.Clean(s.Title()))+"  "+display.Clean(s.ChangeText()), " "))
	writeClusterDetails(p, s)
}

// writeClusterDetails writes what rolls, in which order, and what does not.
func writeClusterDetails(p *display.Page, s ClusterSummary) {
	if s.Change == nil {
		writeVerdicts(p, s)
		return
	}
	c := *s.Change
	if c.Paused() {
		p.Line(p.Wrap("the Cluster is paused: the change takes effect only after you unpause the Cluster", "  ", "  "))
	}
	if whyNotPlanned := display.Clean(s.WhyNotPlanned()); c.Refused {
		p.Line(p.Red(p.Wrap(whyNotPlanned, "  ", "    ")))
	} else if whyNotPlanned != "" {
		p.Line(p.Wrap(whyNotPlanned, "  ", "    "))
	}
	writeVerdicts(p, s)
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
	writeNextEdits(p, c.nextEdits())
}

// writeVerdicts says which machines are replaced, how many and why, then which are not.
func writeVerdicts(p *display.Page, s ClusterSummary) {
	if s.isRefused() && !s.anyPoolRolls() || s.isNewCluster() {
		return
	}
	writeScaleDowns(p, s.Rollouts)
	rolling, later, unknown := s.PoolsWithAnswer(rollout.Yes), s.PoolsWithAnswer(Later), s.PoolsWithAnswer(rollout.Unknown)
	if noneAffected := OutcomeRank(s.Rollouts...) == len(Outcomes); noneAffected {
		p.Line("  nothing rolls" + s.Proviso)
		writePoolLine(p, "creates", lists.Filter(s.Rollouts, isNew))
		return
	}
	writePoolsByCause(p, "deletes ", s.PoolsWithAnswer(Deleted))
	writePoolsByCause(p, "may delete ", lists.Filter(unknown, mayBeDeleted))
	writePoolsByCause(p, "rolls ", rolling)
	writePoolsByCause(p, "rolls later ", later)
	writePoolLine(p, "refused", s.PoolsWithAnswer(rollout.Refused))
	writePoolLine(p, "unknown whether it rolls", slices.DeleteFunc(unknown, mayBeDeleted))
	unaffected := s.PoolsWithAnswer(rollout.No)
	writePoolLine(p, "creates", lists.Filter(unaffected, isNew))
	writePoolLine(p, "does not roll"+s.Proviso, slices.DeleteFunc(unaffected, isNew))
}

func isNew(r rollout.Rollout) bool { return r.New }

// writePoolsByCause writes a line for the pools of each cause, with their machines, and the cause below it.
func writePoolsByCause(p *display.Page, label string, list []rollout.Rollout) {
	for _, cause := range sharedCausesOf(list) {
		pools := cause.Rollouts
		names := PoolList(pools, p.Wide)
		if len(pools) == 1 {
			only := pools[0]
			only.Machines = nil // the line begins with that number
			names = labelWithSize(only)
		}

		head := p.Yellow(label+machineCountText(pools)) + UpdateExtensionCaveat(pools)
		p.Line(p.Wrap(head+": "+display.Clean(names), "  ", "      "))
		writeCause(p, cause)
	}
	for _, text := range approvalLines(list) {
		p.Line(p.Wrap(display.Clean(text), "  ", "    "))
	}
}

// writeCause writes a cause, its position, and how it reaches the machines.
func writeCause(p *display.Page, cause sharedCause) {
	if cause.Text != "" {
		p.Line(p.Wrap(display.Clean(cause.Text+document.PlaceSuffix(cause.At)), "    ", "      "))
	}
	isDetail := cause.viaRepeatsText && !p.Wide
	if cause.Via != "" && !isDetail {
		p.Line(p.Wrap("through "+display.Clean(cause.Via), "    ", "      "))
	}
	if p.Wide {
		for _, text := range cause.editsAfterFirst() {
			p.Line(p.Wrap(display.Clean(text), "    ", "      "))
		}
	}
	effects := effectTexts(lists.FlatMap(cause.Rollouts, templateEffects))
	if !p.Wide {
		effects = display.FirstFew(effects, shownExamples)
	}
	for _, text := range effects {
		p.Line(p.Wrap("template: "+display.Clean(text), "    ", "      "))
	}
	for _, text := range cause.templateDifferenceTexts(p.Style) {
		p.Line(p.Wrap(display.Clean(text), "    ", "      "))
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

// PoolList names pools with their sizes. A long list is cut short unless wide is set.
func PoolList(verdicts []rollout.Rollout, wide bool) string {
	var parts []string
	for i, r := range verdicts {
		if i == maxListed && !wide && len(verdicts) > maxListed+1 {
			parts = append(parts, "and "+display.Thousands(len(verdicts)-maxListed)+" more")
			break
		}
		parts = append(parts, labelWithSize(r))
	}
	return strings.Join(parts, ", ")
}

// stepText describes a step of an upgrade plan. controlPlaneVersion is the version before the step; if
// the step upgrades the control plane, it is updated for the next call.
func stepText(s plan.Step, controlPlaneVersion *version.Version) string {
	var text string
	switch {
	case s.Target != plan.ControlPlane:
		text = poolsText(s)
	case s.Create:
		text = "create the control plane at " + s.To
	case controlPlaneVersion.String() == s.To:
		text = "control plane finishes its upgrade to " + s.To
	default:
		text = "control plane " + controlPlaneVersion.String() + " -> " + s.To
	}
	if to, err := version.ParseTolerant(s.To); err == nil && s.Target == plan.ControlPlane {
		*controlPlaneVersion = to
	}
	if s.Parallel {
		text += ", at the same time as the previous step"
	}
	return display.Clean(text)
}

// poolsText describes a step for worker pools. MachineDeployments and MachinePools upgrade side by
// side, each in batches.
func poolsText(s plan.Step) string {
	var kindTexts []string
	for _, pools := range []struct {
		kind    string
		batches [][]string
	}{{"MachineDeployment", s.MachineDeployments}, {"MachinePool", s.MachinePools}} {
		if len(pools.batches) > 0 {
			kindTexts = append(kindTexts, batchesText(pools.kind, pools.batches))
		}
	}
	text := strings.Join(kindTexts, "; in parallel, ")
	switch {
	case s.Target == plan.Delete:
		return "delete " + text
	case s.Create:
		return "create at " + s.To + ": " + text
	}
	return "roll to " + s.To + ": " + text
}

// maxListed is how many pools or batches a line names before it counts the rest.
const maxListed = 8

func batchesText(kind string, batches [][]string) string {
	total := 0
	var parts []string
	for i, batch := range batches {
		total += len(batch)
		if i < maxListed {
			parts = append(parts, batchText(batch))
		}
	}
	text := strings.Join(parts, ", then ")
	if len(batches) > maxListed {
		text += fmt.Sprintf(", and so on up to %s", batchText(batches[len(batches)-1]))
	}
	if total > 1 {
		kind += "s"
	}
	if total > maxListed {
		kind = strconv.Itoa(total) + " " + kind
	}
	return kind + " " + text
}

func batchText(names []string) string {
	if len(names) <= maxListed {
		return strings.Join(names, " + ")
	}
	return strings.Join(names[:maxListed], " + ") + fmt.Sprintf(" + %d more", len(names)-maxListed)
}

// stayText describes a pool that keeps its version. For a pool with its own (pinned) version, headroom
// is how many more minor versions the control plane may advance.
func stayText(s topology.Stay) string {
	text := fmt.Sprintf("%s stays at %s (%s)", s.Pool, s.Version, s.Why)
	if s.Why != "pinned" {
		return display.Clean(text)
	}
	switch s.Headroom {
	case 0:
		text += "; raise this pin before you upgrade the control plane to the next minor version"
	default:
		text += "; this pin lets the control plane advance " + display.Count(s.Headroom, "more minor version")
	}
	return display.Clean(text)
}

func writeNextEdits(p *display.Page, list []string) {
	if len(list) == 0 {
		return
	}
	p.Line("  " + p.Cyan("what to do instead, in this order:"))
	for i, text := range list {
		p.Line(p.Wrap(display.Clean(text), "    "+strconv.Itoa(i+1)+". ", "       "))
	}
}
