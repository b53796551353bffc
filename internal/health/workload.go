package health

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/cause"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/text"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/workloadcluster"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// WorkloadCluster is the cluster in which a pool's Nodes are.
type WorkloadCluster = tree.WorkloadCluster

// NewWorkloadCluster prepares a cluster for all its pools.
func NewWorkloadCluster(c *workloadcluster.Cluster) (*WorkloadCluster, error) {
	return tree.NewWorkloadCluster(c)
}

// Evidence is what the workload cluster adds to a pool's diagnosis. The management cluster may show only
// that a drain does not finish, while the workload cluster shows which pod holds it up.
type Evidence struct {
	// Cause and Fix replace the cause summary and the advice, unless they are empty.
	Cause string
	Fix   string
	// Report quotes the status of that pod or its controller, or is nil. It becomes the root of the
	// assessment's Chain, which leads from the cause to its consequences.
	Report *Link
	Notes  []string
	// ProtectsData is true if an operator holds one of the pool's drains, so that a timeout can lose data.
	ProtectsData bool
	// Unavailable says what could not be looked at, or is nil.
	Unavailable *workloadcluster.UnavailableError
}

// EvidenceFinder is pods.Find. The caller passes it in, because it needs Cluster API's drain code,
// which would triple the dependencies of a program that only imports the rules.
type EvidenceFinder func(*Report, cause.Analysis, cause.Diagnosis) Evidence

// MachineNamespace is where a pool's Machines and their MachineDrainRules are.
func MachineNamespace(r *Report) string {
	ownerOfMachines := cmp.Or(r.Workload, r.Pool) // a NodePool's MachineDeployment is in another namespace
	return ownerOfMachines.Namespace
}

// Refine updates the cause and the advice of a report from its workload cluster. The health and the
// findings do not change. It returns what could not be read there, or nil.
func Refine(r *Report, w *WorkloadCluster, find EvidenceFinder) *workloadcluster.UnavailableError {
	refined := r.reassessWith(w, find)
	if r.Strategy == InPlace {
		r.refineInPlaceUpdate(refined)
	}

	a := &r.Assessment
	a.NeedsWorkloadCluster = false
	a.Notes = lists.Distinct(slices.Concat(refined.Assessment.Notes, a.Notes))

	// The new explanation fits the report only if it is for the same health.
	if updated := refined.Assessment; updated.Health == a.Health {
		a.Step = updated.Step
		a.Chain = updated.Chain
		a.Also = updated.Also
		a.Advice, a.Ending, a.Next = updated.Advice, updated.Ending, updated.Next
		r.takeAdviceOfBlockers(refined)
		a.CauseSummary = updated.CauseSummary
		a.Wait = updated.Wait
	}
	return refined.unavailable
}

// reassessWith repeats the assessment from its original input, with the workload cluster added.
func (r *Report) reassessWith(w *WorkloadCluster, find EvidenceFinder) *Report {
	in := r.Input
	in.Holds = r.callerHolds // without the waits that the first assessment added
	if r.ReportOf != nil {
		// The pool may wait for another one of its Cluster, such as the control plane. Reassess that too.
		in.ReportOf = func(o *model.Object) *Report { return r.ReportOf(o).reassessWith(w, find) }
	}
	refined := assess(in, r.plan, w, find)
	if refined.newMachineFailsSilently {
		AddSpecFindings(refined, r.specFindings, nil)
	}
	return refined
}

// addWorkloadEvidence is the step of an assessment that consults the workload cluster. diagnosis explains
// a failure. oldestWait is set for a pool that is only waiting, and still within its time limits.
func (r *Report) addWorkloadEvidence(analysis cause.Analysis, diagnosis, oldestWait cause.Diagnosis, find EvidenceFinder) {
	isOnlyWaiting := oldestWait.Blamed != nil
	switch {
	case analysis.Tree.WorkloadCluster() == nil:
		if diagnosis.MayBeCausedInWorkloadCluster() || diagnosis.MayBeCausedByStorageDriver() {
			r.Assessment.NeedsWorkloadCluster = true
		}
	case isOnlyWaiting:
		r.refineWait(*oldestWait.Blamed, find(r, analysis, oldestWait))
	default:
		r.refineCause(analysis.Tree, diagnosis, find(r, analysis, diagnosis))
	}
}

func (r *Report) refineWait(awaited steps.Unmet, evidence Evidence) {
	r.addNotes(evidence)
	if evidence.Cause == "" {
		return
	}

	a := &r.Assessment
	a.Wait.Sentence = evidence.Cause
	a.Wait.Fix = evidence.Fix
	if evidence.Report != nil {
		a.Wait.Report = *evidence.Report
	}
	a.Notes = slices.Insert(a.Notes, 0, evidence.Cause)

	if awaited.SpecialCase == steps.InPlaceDrain { // Of other drains, the Machine reports the obstacle.
		a.Obstacle = &Obstacle{Object: awaited.Object.Subject(), Sentence: evidence.Cause, Brief: "the drain of Node " + awaited.Object.Node.Name + " is blocked"}
	}
}

func (r *Report) refineCause(t *tree.Tree, diagnosis cause.Diagnosis, evidence Evidence) {
	r.addNotes(evidence)
	if evidence.Cause == "" {
		return
	}

	a := &r.Assessment
	a.CauseSummary = CauseSummary{Sentence: evidence.Cause, Brief: cmp.Or(a.CauseSummary.Brief, evidence.Cause)}
	r.newMachineFailsSilently = false
	stuckStep := *diagnosis.Blamed
	fix := text.DrainFix(t, stuckStep, evidence.Fix, evidence.ProtectsData) // for a drain, this adds a hint about its timeout
	a.Advice = a.Ending.Around([]string{fix})
	for i, b := range r.Blockers {
		if b.Object == stuckStep.Object.Object && b.Step == stuckStep.Step {
			r.Blockers[i].advice, r.Blockers[i].adviceTemplate = fix, fix
		}
	}
	if evidence.Report != nil {
		a.Chain = slices.Insert(a.Chain, 0, *evidence.Report)
	}
}

func (r *Report) addNotes(evidence Evidence) {
	r.unavailable = evidence.Unavailable
	r.Assessment.Notes = slices.Concat(evidence.Notes, r.Assessment.Notes)
}
