package explain

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/secretstate"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/since"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/pool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Explain is the report of `explain`, of kind ExplainReport: the health of each pool of machines, and
// its cause.
type Explain struct {
	// Pools are NodePools, sorted by namespace and name.
	Pools []*nodepool.Pool
	// ClusterPools are the Cluster API pools that belong to no NodePool.
	ClusterPools []*pools.Pool
	// Clusters are the clusters that the user named and that have no pool.
	Clusters []*health.Report
	// Secrets are the Secrets that the user named. A report that has any has no pools.
	Secrets []secretstate.Judgement
	// Others are the abnormal conditions and Events of objects that belong to no pool.
	Others []health.Observation
	// Result is about the run as a whole, for example files that could not be read.
	Result model.Result
	// At is the time at which the pools were evaluated.
	At time.Time
	// Read says how much was read.
	Read *model.ReadStats
	Table
	// Contexts is true if the pools come from several kubeconfig contexts.
	Contexts bool
	// Past is true if the report shows the earlier rollouts of the pools.
	Past bool
	// Since is what changed since an earlier input, nil when there is none.
	Since *since.Comparison
	// Shard is set if the report covers only one part of a run that --shard splits.
	Shard *Shard
	// Unreadable are the kinds of pools, and of their Clusters, that could not be listed.
	Unreadable []string

	// Rows are further pools, of which only the table row is known. Large fleets and merged shards use them
	// instead of Pools and ClusterPools, to save memory.
	Rows    Rows
	summary Summary

	// stuckClusters are Stuck in deletion, and have no pool left. They count neither as pools nor as findings.
	stuckClusters []StuckCluster
}

// Summary counts the pools and their findings.
type Summary struct {
	Pools        int                   `json:"pools"`
	ByHealth     map[health.Health]int `json:"byHealth"`
	ByState      map[string]int        `json:"byState"`
	Errors       int                   `json:"errors"`
	Warnings     int                   `json:"warnings"`
	Infos        int                   `json:"infos"`
	Suppressed   int                   `json:"suppressed,omitempty"`
	NotEvaluated int                   `json:"notEvaluated"`
	Read         *model.ReadStats      `json:"read,omitempty"`
}

// Command is "explain".
func (d *Explain) Command() string { return "explain" }

// Findings returns pointers to the findings of the run and of every pool.
func (d *Explain) Findings() []*model.Finding {
	return append(lists.Pointers(d.Result.Findings), lists.FlatMap(d.linesInReportOrder(), func(l *Line) []*model.Finding { return lists.Pointers(l.findings) })...)
}

// Add appends a finding about the run as a whole.
func (d *Explain) Add(f model.Finding) { d.Result.Findings = append(d.Result.Findings, f) }

// NotEvaluated lists the checks that lacked input, for the run and for every pool.
func (d *Explain) NotEvaluated() []model.NotEvaluated {
	return slices.Concat(d.notEvaluatedLists()...)
}

// notEvaluatedLists is like NotEvaluated, but avoids copying the notes into one list.
func (d *Explain) notEvaluatedLists() [][]model.NotEvaluated {
	ofPools := lists.Map(d.linesInReportOrder(), func(l *Line) []model.NotEvaluated { return l.notEvaluated })
	return slices.Concat([][]model.NotEvaluated{d.Result.NotEvaluated}, ofPools)
}

// OnlyIssues removes the pools that have no unsuppressed errors or warnings.
func (d *Explain) OnlyIssues() {
	hasNoIssues := func(findings []model.Finding) bool {
		errors, warnings, _ := model.CountBySeverity(findings)
		return errors+warnings == 0
	}
	d.Pools = slices.DeleteFunc(slices.Clone(d.Pools), func(p *nodepool.Pool) bool { return hasNoIssues(p.Findings) })
	d.ClusterPools = slices.DeleteFunc(slices.Clone(d.ClusterPools), func(p *pools.Pool) bool { return hasNoIssues(p.Findings) })
	d.Rows = slices.DeleteFunc(slices.Clone(d.Rows), func(r *Line) bool { return hasNoIssues(r.findings) })
}

// Count is the number of pools of all kinds.
func (d *Explain) Count() int {
	return len(d.Pools) + len(d.ClusterPools) + len(d.Clusters) + len(d.Rows)
}

// hasPoolKinds reports whether there are NodePools, and whether there are Cluster API pools.
func (d *Explain) hasPoolKinds() (nodePools, clusterPools bool) {
	isNodePool := func(r *Line) bool { return r.IsNodePool() }
	return len(d.Pools) > 0 || slices.ContainsFunc(d.Rows, isNodePool),
		len(d.ClusterPools) > 0 || slices.ContainsFunc(d.Rows, func(r *Line) bool { return !isNodePool(r) })
}

// Seal sorts the findings of the run and computes the summary.
func (d *Explain) Seal() {
	d.Result.Sort()
	s := Summary{Pools: d.Count(), ByHealth: map[health.Health]int{}, ByState: map[string]int{}, Read: d.Read, NotEvaluated: len(d.Result.NotEvaluated)}
	s.count(d.Result.Findings)
	for _, l := range d.linesInReportOrder() {
		s.count(l.findings)
		s.NotEvaluated += len(l.notEvaluated)
		s.ByState[l.State]++
		s.ByHealth[l.Health]++
	}
	d.summary = s
}

func (s *Summary) count(findings []model.Finding) {
	errors, warnings, infos := model.CountBySeverity(findings)
	s.Errors += errors
	s.Warnings += warnings
	s.Infos += infos
	s.Suppressed += len(findings) - errors - warnings - infos
}

// SummaryLine says in one line what was explained.
func (d *Explain) SummaryLine() string {
	if len(d.Secrets) > 0 {
		return secretsSummary(d.Secrets)
	}

	s := d.summary
	parts := []string{display.Count(s.Errors, "error"), display.Count(s.Warnings, "warning"), display.Count(s.Infos, "info")}
	if s.Suppressed > 0 {
		parts = append(parts, fmt.Sprintf("%d suppressed", s.Suppressed))
	}
	if s.NotEvaluated > 0 {
		parts = append(parts, fmt.Sprintf("%d not evaluated", s.NotEvaluated))
	}
	noun := "pool"
	if nodePools, clusterPools := d.hasPoolKinds(); nodePools && !clusterPools {
		noun = "NodePool"
	}
	if len(d.Clusters) > 0 && len(d.Clusters) == d.Count() {
		noun = "cluster"
	}
	return display.Count(s.Pools, noun) + ": " + strings.Join(parts, ", ")
}

// Statuses returns the status of each pool.
func Statuses(d *Explain) []pool.Status {
	return lists.Map(d.linesInReportOrder(), func(l *Line) pool.Status { return l.Status })
}

// Names lists the pools as `kubectl -o name` does.
func (d *Explain) Names() []string {
	return lists.Map(d.linesInReportOrder(), func(l *Line) string { return l.resourceName })
}

// Namespaces returns the namespace of each pool, so that a namespace without findings gets an empty
// policy report.
func (d *Explain) Namespaces() []string {
	return lists.Map(d.linesInReportOrder(), func(l *Line) string { return l.Namespace })
}

// SummaryOf returns the summary that Seal computed.
func SummaryOf(d *Explain) Summary { return d.summary }

// linesInReportOrder returns Pools, ClusterPools, Clusters and Rows as one list, in the form that they share.
func (d *Explain) linesInReportOrder() []*Line {
	return slices.Concat(lists.Map(d.Pools, nodePoolLine), lists.Map(d.ClusterPools, clusterPoolLine), lists.Map(d.Clusters, clusterLine), d.Rows)
}
