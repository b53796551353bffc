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
type EvidenceFinder func(*Report, cause.Analysis, cause.Diagnosis) Evidence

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
	in.Holds = r.callerHolds // without the waits that the first assessment added
	if r.ReportOf != nil {
		in.ReportOf = func(o *model.Object) *Report { return r.ReportOf(o).reassessWith(w, find) }
	}
	return assess(in, r.plan, w, find)
}

// addWorkloadEvidence lets the workload cluster's pods explain what the report shows: the oldest wait of
// a pool that is within its time limits, or else the cause of its failure.
func (r *Report) addWorkloadEvidence(analysis cause.Analysis, diagnosis, oldestWait cause.Diagnosis, find EvidenceFinder) {
	switch {
	case analysis.Tree.WorkloadCluster() == nil:
		r.Assessment.needsWorkloadCluster = diagnosis.MayBeCausedInWorkloadCluster() || diagnosis.MayBeCausedByStorageDriver()
	case oldestWait.Blamed != nil:
		r.refineWait(find(r, analysis, oldestWait))
	default:
		r.refineCause(analysis.Tree, diagnosis, find(r, analysis, diagnosis))
	}
}

func (r *Report) refineWait(evidence Evidence) {
	r.addNotes(evidence)
	if evidence.Cause == "" {
		return
	}

	a := &r.Assessment
	a.wait = Wait{Sentence: evidence.Cause, Report: *cmp.Or(evidence.Report, &a.wait.Report), Fix: evidence.Fix}
	a.Notes = slices.Insert(a.Notes, 0, evidence.Cause)
}

func (r *Report) refineCause(t *tree.Tree, diagnosis cause.Diagnosis, evidence Evidence) {
	r.addNotes(evidence)
	if evidence.Cause == "" {
		return
	}

	a := &r.Assessment
	a.causeSummary = CauseSummary{Sentence: evidence.Cause, Brief: cmp.Or(a.causeSummary.Brief, evidence.Cause)}
	a.Advice = []string{text.DrainFix(t, *diagnosis.Blamed, evidence.Fix)}
	if evidence.Report != nil {
		a.Chain = slices.Insert(a.Chain, 0, *evidence.Report)
	}
}

func (r *Report) addNotes(evidence Evidence) {
	r.unavailable = evidence.Unavailable
	r.Assessment.Notes = slices.Concat(evidence.Notes, r.Assessment.Notes)
}
