package explain

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/gate/advisory"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/pool"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
)

// Line is what the table shows of a pool of any kind.
type Line struct {
	pool.Status
	// These repeat the record; see withStatus.
	Kind, Namespace, Name, Cluster string
	State                          nodepool.State
	Overview                       overview

	Payload, Rollout, Release     string
	generation, platform, upgrade string
	candidates                    []nodepool.State
	findings                      []checks.Finding
	missing                       []checks.NotEvaluated
	// object is nil for a pool of which only this is known.
	object *checks.Object
	// pool is nil for those of Cluster API, own for NodePools, both where only this is known.
	pool *nodepool.Pool
	own  *pools.Pool
	// key is what a field to sort by holds.
	key any
	// ref is the name that -o name prints.
	ref string
	// story is the page of the pool without its findings, values are what it repeats.
	story  func(display.Style) string
	values func() []string
	// why and next are the tale of the pool where only this is known.
	why, next []string
}

func poolLine(p *nodepool.Pool) *Line {
	l := &Line{
		Payload: cmp.Or(p.EffectiveHash, "?"), Rollout: rolloutText(p), Release: ReleaseText(p),
		generation: string(p.Operator.Value), platform: p.Platform, upgrade: p.UpgradeType,
		candidates: p.Candidates, findings: p.Findings, missing: p.NotEvaluated, object: p.Object, pool: p, ref: "nodepool.hypershift.openshift.io/" + p.Name,
		story: func(style display.Style) string { return nodePoolPage(p).text(style) },
		values: func() []string {
			return append([]string{p.ControlPlaneNamespace}, lists.Map(NamedFacts(p), func(f namedFact) string { return display.Clean(f.Fact.Value) })...)
		},
	}
	return l.withStatus(pool.New(p.Object, p.ClusterName, string(p.State), p.Health().Assessment))
}

// page is false where only the row of the pool is known.
func (l *Line) page() (poolPage, bool) {
	switch {
	case l.pool != nil:
		return nodePoolPage(l.pool), true
	case l.own != nil:
		return clusterPoolPage(l.own), true
	}
	return poolPage{}, false
}

// inOrder are the pools of all kinds in the order of the report.
func (d *Explain) inOrder() []*Line {
	return slices.Concat(lists.Map(d.Pools, poolLine), lists.Map(d.ClusterPools, clusterPoolLine), d.Rows)
}

// lines are the pools of all kinds in the order of the table.
func (d *Explain) lines() []*Line {
	out := d.inOrder()
	d.Table.sort(out)
	return out
}

// stateOrder lists the states of all kinds, those that ask for attention first.
var stateOrder = []nodepool.State{
	nodepool.Unsupported, nodepool.Undetermined, nodepool.State(pools.Blocked), nodepool.SupersededRollout, nodepool.AdoptedRollout,
	nodepool.ContinuedRollout, nodepool.CompletedDrift, nodepool.NewRollout, nodepool.WillRoll, nodepool.Rolling,
	nodepool.State(pools.RollingOut), nodepool.State(pools.Waiting), nodepool.State(pools.Paused), nodepool.State(pools.Scaling),
	nodepool.Deleting, nodepool.ManagementDrift, nodepool.Steady, nodepool.Settled,
}

// States lists the names of all states, those that ask for attention first.
func States() []string {
	return stateNames(stateOrder)
}

func stateNames(list []nodepool.State) []string {
	return lists.Map(list, func(s nodepool.State) string { return string(s) })
}

func stateRank(state string) int { return slices.Index(stateOrder, nodepool.State(state)) }

// paintState: green is at rest, yellow moves, red is not known or held.
func paintState(s display.Style, state nodepool.State) func(string) string {
	switch state {
	case nodepool.Steady, nodepool.Settled, nodepool.ManagementDrift:
		return s.Green
	case nodepool.Undetermined, nodepool.Unsupported, nodepool.State(pools.Blocked):
		return s.Red
	}
	return s.Yellow
}

// table has one line a pool.
func (d *Explain) table(style display.Style) string {
	lines := d.lines()
	columns := fitCause(d.columns(lines, style), style)
	if last := len(columns) - 1; d.ShowLabels && !d.NoHeaders {
		columns[last-1], columns[last] = columns[last], columns[last-1] // labels go last, as in kubectl
	}
	text := display.Aligned(columns, style, !d.NoHeaders)
	if d.NoHeaders {
		return text
	}
	for _, line := range d.footer(lines, style) {
		text += "\n" + style.Wrap(line, "", "") + "\n"
	}
	return text
}

// columns are those that have something to say about the pools of the report.
func (d *Explain) columns(lines []*Line, style display.Style) []*display.Column {
	nodePools, clusterPools := d.kinds()
	healthCell := func(l *Line) display.Cell {
		return display.Cell{Text: string(l.Health), Paint: paintHealth(style, l.Health)}
	}
	var out []*display.Column
	for _, c := range []struct {
		title string
		rank  int
		shown bool
		cell  func(*Line) display.Cell
	}{
		{"CONTEXT", 0, d.Contexts, display.Plainly(func(l *Line) string { return l.Context })},
		{"NAMESPACE", 1, true, display.Plainly(func(l *Line) string { return l.Namespace })},
		{"KIND", 0, nodePools && clusterPools, display.Plainly(func(l *Line) string { return kindText(l.Kind, style.Width) })},
		{"NAME", 0, true, func(l *Line) display.Cell { return display.Cell{Text: l.Name, Paint: style.Bold} }},
		{"CLUSTER", 2, true, display.Plainly(func(l *Line) string { return l.Cluster })},
		{"HEALTH", 0, !d.NoHeaders, healthCell},
		{"STATE", 4, true, display.Plainly(func(l *Line) string { return l.Status.State })},
		{"PAYLOAD", 8, nodePools, display.Plainly(func(l *Line) string { return l.Payload })},
		{"VERSION", 6, !nodePools, display.Plainly(func(l *Line) string { return l.Release })},
		{"ROLLOUT", 5, true, display.Plainly(func(l *Line) string { return l.Rollout })},
		{"ON-UPGRADE", 0, slices.ContainsFunc(lines, func(l *Line) bool { return upgradeText(l) != "-" }), display.Plainly(upgradeText)},
		{"ISSUES", 3, true, func(l *Line) display.Cell { return issuesCell(style, l) }},
		{"WORST", 7, true, func(l *Line) display.Cell { return display.Cell{Text: worstRule(l.findings), Paint: style.Faint} }},
		{"VERSION", 6, style.Wide && nodePools, display.Plainly(func(l *Line) string { return l.Release })},
		{"OPERATOR", 9, style.Wide && nodePools, display.Plainly(func(l *Line) string { return operatorText(l.generation) })},
		{"PLATFORM", 10, style.Wide && nodePools, display.Plainly(func(l *Line) string { return l.platform })},
		{"UPGRADE", 11, style.Wide, display.Plainly(func(l *Line) string { return l.upgrade })},
		{"CANDIDATES", 12, style.Wide, display.Plainly(func(l *Line) string { return candidatesText(l.candidates) })},
		{"LABELS", 0, d.ShowLabels, display.Plainly(func(l *Line) string { return labelsText(l.object) })},
		// Scripts count the columns of --no-headers, so later ones go last.
		{"HEALTH", 0, d.NoHeaders, healthCell},
		{"CAUSE", 0, true, display.Plainly(func(l *Line) string { return l.briefCause() })},
	} {
		if c.shown {
			out = append(out, display.ColumnOf(c.title, c.rank, lines, c.cell))
		}
	}
	return out
}

// causeWidth bounds the cause where no terminal does.
const causeWidth = 100

// fitCause gives the last column, the cause, a third of a terminal and what the others leave.
func fitCause(columns []*display.Column, style display.Style) []*display.Column {
	others, cause := columns[:len(columns)-1], columns[len(columns)-1]
	room := causeWidth
	switch {
	case style.Width > 0:
		least := min(cause.Width(), style.Width/3)
		others = display.Fit(others, max(style.Width-least-display.ColumnGap, 1))
		room = max(style.Width-display.TableWidth(others)-display.ColumnGap, len("CAUSE"))
	case style.Wide:
		return columns
	}
	for i, c := range cause.Cells {
		cause.Cells[i].Text = display.WithoutEnd(c.Text, room)
	}
	return append(others, cause)
}

// narrow is the width below which kinds have their short names, to leave room for
// columns that say more.
const narrow = 140

// kindText names a kind as the command takes it.
func kindText(kind string, width int) string {
	short := map[string]string{"NodePool": "np", "MachineDeployment": "md", "MachinePool": "mp", "KubeadmControlPlane": "kcp"}[kind]
	if short == "" || width == 0 || width >= narrow {
		return kind
	}
	return short
}

func issuesCell(s display.Style, l *Line) display.Cell {
	errors, warnings, infos := checks.Count(l.findings)
	paint := s.Faint
	switch {
	case errors > 0:
		paint = s.Red
	case warnings > 0:
		paint = s.Yellow
	}
	return display.Cell{Text: issuesText(errors, warnings, infos), Paint: paint}
}

// rolloutText is the progress in a word.
func rolloutText(p *nodepool.Pool) string {
	r := p.Rollout
	progress := ""
	if r.Updated != nil && r.Desired != nil {
		progress = fmt.Sprintf(" %d/%d", *r.Updated, *r.Desired)
	}
	switch {
	case p.State == nodepool.Deleting, isManifest(p.Health()) && p.Workload == nil:
		return "-"
	case p.Paused():
		return "paused"
	case r.Active == nodepool.Yes && len(r.BlockedBy) > 0:
		return "blocked" + progress
	case p.WillWrite() == nodepool.Yes:
		return "next reconcile"
	case r.Active == nodepool.Yes:
		return "rolling" + progress
	case len(r.BlockedBy) > 0:
		return "blocked"
	case r.Complete == nodepool.Yes:
		return "complete"
	case r.Complete == nodepool.No:
		return "scaling" + progress
	}
	return "?"
}

// operatorText says what an operator does with a management-side change.
func operatorText(generation string) string {
	switch nodepool.Generation(generation) {
	case nodepool.GenerationA:
		return "rolls"
	case nodepool.GenerationB, nodepool.GenerationC:
		return "defers"
	case nodepool.GenerationBC:
		return "may-defer"
	}
	return generation
}

// upgradeText says what --upgrade would do to a pool.
func upgradeText(l *Line) string {
	switch advisory.RollsBy(l.findings) {
	case rollout.Yes:
		return "rolls"
	case rollout.Unknown:
		return "may-roll"
	}
	return "-"
}

// issuesText counts the findings of the worst severity.
func issuesText(errors, warnings, infos int) string {
	switch {
	case errors > 0:
		return display.Count(errors, "error")
	case warnings > 0:
		return display.Count(warnings, "warning")
	case infos > 0:
		return display.Count(infos, "info")
	}
	return "-"
}

// worstRule is the name of the first rule, which is the worst, without group.
func worstRule(findings []checks.Finding) string {
	for _, f := range findings {
		if f.Suppressed == nil {
			return strings.TrimPrefix(strings.TrimPrefix(f.Rule, "nodepool/"), "rollout/")
		}
	}
	return "-"
}

// ReleaseText is the release that a NodePool has, and the one that it gets.
func ReleaseText(p *nodepool.Pool) string {
	have, want := p.Versions.Completed, p.Versions.Requested
	switch {
	case !want.Known || want.Value == have.Value:
		return cmp.Or(have.Value, "?")
	case have.Value == "":
		return want.Value
	}
	return have.Value + " to " + want.Value
}

func candidatesText(list []nodepool.State) string {
	if len(list) < 2 {
		return "-"
	}
	return strings.Join(stateNames(list), ",")
}
