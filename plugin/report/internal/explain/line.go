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

// Line is a NodePool or Cluster API pool as a row of the table of `explain`. It may lack the details
// for the pool's own page: they can be dropped to save memory, and a shard (part of a split run) stores
// none.
type Line struct {
	pool.Status

	// These are the table cells for the payload hash, the rollout's progress and the version.
	Payload, Rollout, Release                 string
	operatorGeneration, platform, upgradeType string
	// candidates are the states that the pool may be in.
	candidates   []nodepool.State
	findings     []model.Finding
	notEvaluated []model.NotEvaluated
	// secretState is the text for the state of a NodePool's ignition Secrets.
	secretState string
	// now is the time at which the pool was explained.
	now time.Time
	// object is nil in a line that was read from a shard's report.
	object *model.Object
	// At most one of nodePool, clusterPool and cluster is set, and none in a line without details.
	nodePool    *nodepool.Pool
	clusterPool *pools.Pool
	// cluster is set for a cluster that has no pools.
	cluster *health.Report
	// sortValue is the value of the --sort-by field.
	sortValue any
	// resourceName is the name that -o name prints.
	resourceName string
	// pageText returns the pool's page without its findings. pageValues returns the names and hashes
	// that occur in it.
	pageText   func(display.Style) string
	pageValues func() []string
	// storedWhy and storedNext are the results of whyAndNext, in a line from a shard's report.
	storedWhy, storedNext []string
}

func nodePoolLine(p *nodepool.Pool) *Line {
	return &Line{
		Status: nodePoolStatus(p), now: p.Now(), secretState: secretstate.Of(p).Brief(),
		Payload: cmp.Or(p.EffectiveHash, "?"), Rollout: rolloutText(p), Release: ReleaseText(p),
		operatorGeneration: string(p.Operator.Value), platform: p.Platform, upgradeType: p.UpgradeType,
		candidates: p.Candidates, findings: p.Findings, notEvaluated: p.NotEvaluated, object: p.Object, nodePool: p, resourceName: "nodepool.hypershift.openshift.io/" + p.Name,
		pageText: func(style display.Style) string { return nodePoolPage(p).text(style) },
		pageValues: func() []string {
			return append([]string{p.ControlPlaneNamespace}, lists.Map(NamedFacts(p), func(f namedFact) string { return display.Clean(f.Fact.Value) })...)
		},
	}
}

func nodePoolStatus(p *nodepool.Pool) pool.Status {
	return pool.New(p.Object, p.ClusterName, string(p.State), p.Health().Assessment)
}

// page returns the content of the pool's page, or false for a line without details.
func (l *Line) page() (poolPage, bool) {
	switch {
	case l.nodePool != nil:
		return nodePoolPage(l.nodePool), true
	case l.clusterPool != nil:
		return clusterPoolPage(l.clusterPool), true
	case l.cluster != nil:
		return clusterPage(l.cluster), true
	}
	return poolPage{}, false
}

func (d *Explain) linesInReportOrder() []*Line {
	return slices.Concat(lists.Map(d.Pools, nodePoolLine), lists.Map(d.ClusterPools, clusterPoolLine), lists.Map(d.Clusters, clusterLine), RowLines(d))
}

// sortedLines returns the lines in the order of --sort-by.
func (d *Explain) sortedLines() []*Line {
	out := d.linesInReportOrder()
	d.Table.sort(out)
	return out
}

// stateOrder lists the states of all kinds of pools, those that need attention first.
var stateOrder = []nodepool.State{
	nodepool.Unsupported, nodepool.Undetermined, nodepool.State(pools.Blocked), nodepool.SupersededRollout, nodepool.AdoptedRollout,
	nodepool.ContinuedRollout, nodepool.CompletedDrift, nodepool.NewRollout, nodepool.WillRoll, nodepool.Rolling,
	nodepool.State(pools.RollingOut), nodepool.State(pools.Waiting), nodepool.State(pools.Paused), nodepool.State(pools.Scaling),
	nodepool.Deleting, nodepool.ManagementDrift, nodepool.Steady, nodepool.Settled,
}

// States returns the names of all states, those that need attention first.
func States() []string {
	return stateNames(stateOrder)
}

func stateNames(list []nodepool.State) []string {
	return lists.Map(list, func(s nodepool.State) string { return string(s) })
}

func stateRank(state string) int { return slices.Index(stateOrder, nodepool.State(state)) }

// paintState returns green for a stable state, red for an unknown or blocked one, and otherwise yellow.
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
	errors, warnings, infos := model.CountBySeverity(l.findings)
	paint := s.Faint
	switch {
	case errors > 0:
		paint = s.Red
	case warnings > 0:
		paint = s.Yellow
	}
	return display.Cell{Text: issuesText(errors, warnings, infos), Paint: paint}
}

// rolloutText returns the ROLLOUT cell of a NodePool, such as "rolling 2/5".
func rolloutText(p *nodepool.Pool) string {
	r := p.Rollout
	progress := ""
	if r.Updated != nil && r.Desired != nil {
		progress = fmt.Sprintf(" %d/%d", *r.Updated, *r.Desired)
	}
	switch {
	case p.State == nodepool.Deleting, hasOnlyManifest(p.Health()) && p.Workload == nil:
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

// operatorText says what a generation (a range of releases) of the HyperShift operator does if the
// management cluster changes the nodes' ignition payload: roll them, or defer that to the next edit.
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

// upgradeText says whether the controller upgrade that --upgrade names would roll a pool.
func upgradeText(l *Line) string {
	switch advisory.AnswerFromFindings(l.findings) {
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

// worstRule returns the rule of the first unsuppressed finding, without its prefix. Findings are sorted
// worst first.
func worstRule(findings []model.Finding) string {
	for _, f := range findings {
		if f.Suppressed == nil {
			return strings.TrimPrefix(strings.TrimPrefix(f.Rule, "nodepool/"), "rollout/")
		}
	}
	return "-"
}

// ReleaseText returns a NodePool's release, or "4.17.0 to 4.18.0" during an upgrade.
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
