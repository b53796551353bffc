package explain

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/secretstate"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/pool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/advisory"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
)

// Line is what a table shows of a pool of any kind.
type Line struct {
	pool.Status

	Payload, Rollout, Release     string
	generation, platform, upgrade string
	candidates                    []nodepool.State
	findings                      []model.Finding
	missing                       []model.NotEvaluated
	// secrets is the state of a NodePool for people.
	secrets string
	// now is the time at which the pool was explained.
	now time.Time
	// object is nil for a pool of which only this is known.
	object *model.Object
	// pool is nil for those of Cluster API, own for NodePools, both where only this is known.
	pool *nodepool.Pool
	own  *pools.Pool
	// cluster is set instead for a cluster without pools.
	cluster *health.Report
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
	return &Line{
		Status: nodePoolStatus(p), now: p.Now(), secrets: secretstate.Of(p).Brief(),
		Payload: cmp.Or(p.EffectiveHash, "?"), Rollout: rolloutText(p), Release: ReleaseText(p),
		generation: string(p.Operator.Value), platform: p.Platform, upgrade: p.UpgradeType,
		candidates: p.Candidates, findings: p.Findings, missing: p.NotEvaluated, object: p.Object, pool: p, ref: "nodepool.hypershift.openshift.io/" + p.Name,
		story: func(style display.Style) string { return nodePoolPage(p).text(style) },
		values: func() []string {
			return append([]string{p.ControlPlaneNamespace}, lists.Map(NamedFacts(p), func(f namedFact) string { return display.Clean(f.Fact.Value) })...)
		},
	}
}

func nodePoolStatus(p *nodepool.Pool) pool.Status {
	return pool.New(p.Object, p.ClusterName, string(p.State), p.Health().Assessment)
}

// page is false where only the row of the pool is known.
func (l *Line) page() (poolPage, bool) {
	switch {
	case l.pool != nil:
		return nodePoolPage(l.pool), true
	case l.own != nil:
		return clusterPoolPage(l.own), true
	case l.cluster != nil:
		return clusterPage(l.cluster), true
	}
	return poolPage{}, false
}

// inOrder are the pools of all kinds in the order of the report.
func (d *Explain) inOrder() []*Line {
	return slices.Concat(lists.Map(d.Pools, poolLine), lists.Map(d.ClusterPools, clusterPoolLine), lists.Map(d.Clusters, clusterLine), RowLines(d))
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

func issuesCell(s display.Style, l *Line) display.Cell {
	errors, warnings, infos := model.Count(l.findings)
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
func worstRule(findings []model.Finding) string {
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
