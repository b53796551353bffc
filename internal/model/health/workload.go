package health

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/cause"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/text"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/workloadcluster"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// WorkloadCluster is the cluster in which a pool's Nodes are.
type WorkloadCluster = tree.WorkloadCluster

// NewWorkloadCluster prepares a cluster for all its pools.
func NewWorkloadCluster(c *workloadcluster.Cluster) (*WorkloadCluster, error) {
	return tree.NewWorkloadCluster(c)
}

// Evidence is what the workload cluster adds to a pool's diagnosis.
type Evidence struct {
	// Cause and Fix replace the cause summary and the advice, unless they are empty.
	Cause string
	Fix   string
	// Report is what a pod or its controller reports, or nil. It becomes the first link of the cause chain.
	Report *Link
	Notes  []string
	// Unavailable says what could not be looked at, or is nil.
	Unavailable *workloadcluster.UnavailableError
}

// EvidenceFinder is pods.Find. The caller passes it in, because it needs Cluster API's drain code,
// which would triple the dependencies of a program that only imports the rules.
type EvidenceFinder func(*Report, cause.Input, cause.Diagnosis) Evidence

// NeedsWorkloadCluster reports whether the cause may lie in the workload cluster, which was not read.
func NeedsWorkloadCluster(a Assessment) bool { return a.needsWorkloadCluster }

// MachineNamespace is where a pool's Machines and their MachineDrainRules are.
func MachineNamespace(r *Report) string { return cmp.Or(r.Workload, r.Pool).Namespace }

// Refine updates the cause and the advice of a report from its workload cluster. The health and the
// findings do not change. It returns what could not be read there, or nil.
func Refine(r *Report, w *WorkloadCluster, find EvidenceFinder) *workloadcluster.UnavailableError {
	refined := r.reassessWith(w, find)
	a := &r.Assessment
	a.needsWorkloadCluster = false
	a.Notes = lists.Distinct(slices.Concat(refined.Assessment.Notes, a.Notes))

	if updated := refined.Assessment; updated.Health == a.Health {
		a.Step = updated.Step
		a.Chain = updated.Chain
		a.Also = updated.Also
		a.Advice = updated.Advice
		a.causeSummary = updated.causeSummary
		a.wait = updated.wait
	}
	return refined.unavailable
}

// reassessWith assesses a pool again. The pools that it waits for have the same workload cluster.
func (r *Report) reassessWith(w *WorkloadCluster, find EvidenceFinder) *Report {
	in := r.Input
	in.Holds = r.callerHolds
	if r.ReportOf != nil {
		in.ReportOf = func(o *model.Object) *Report { return r.ReportOf(o).reassessWith(w, find) }
	}
	return assess(in, r.plan, w, find)
}

// addWorkloadEvidence lets the workload cluster's pods explain oldestWait, a step that is still
// within its time limit, if one is given. Otherwise they explain the cause d.
func (r *Report) addWorkloadEvidence(analysis cause.Input, d, oldestWait cause.Diagnosis, find EvidenceFinder) {
	a := &r.Assessment
	if analysis.Tree.WorkloadCluster() == nil {
		a.needsWorkloadCluster = d.MayBeCausedInWorkloadCluster() || d.MayBeCausedByStorageDriver()
		return
	}

	withinLimit := oldestWait.Unmet != nil
	if withinLimit {
		d = oldestWait
	}

	e := find(r, analysis, d)
	r.unavailable = e.Unavailable
	a.Notes = slices.Concat(e.Notes, a.Notes)

	if e.Cause == "" {
		return
	}

	if withinLimit {
		a.wait = Wait{Sentence: e.Cause, Report: *cmp.Or(e.Report, &a.wait.Report), Fix: e.Fix}
		a.Notes = slices.Insert(a.Notes, 0, e.Cause)
		return
	}

	a.causeSummary = CauseSummary{Sentence: e.Cause, Brief: cmp.Or(a.causeSummary.Brief, e.Cause)}
	a.Advice = []string{text.DrainFix(analysis.Tree, *d.Unmet, e.Fix)}
	if e.Report != nil {
		a.Chain = slices.Insert(a.Chain, 0, *e.Report)
	}
}
