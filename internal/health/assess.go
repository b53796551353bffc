package health

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/cause"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/text"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/clock"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Assess reports whether a pool is healthy and, if not, why. It links the pool's objects into a tree,
// finds the unmet steps (work that a controller has not finished), and picks the cause. plan, which is
// what the caller knows of the rollout, only affects the wording of Headline and Next.
func Assess(in Input, plan Plan) *Report { return assess(in, plan, nil, nil) }

// assess implements Assess. workload and findEvidence are nil unless the pool's workload cluster was
// read.
func assess(in Input, plan Plan, workload *WorkloadCluster, findEvidence EvidenceFinder) *Report {
	t := tree.Build(in.forTree(workload))
	analysis, awaitedPools := in.findUnmet(t)

	// The first overdue step is the cause. Without one, the oldest wait is shown instead.
	diagnosis := cause.Diagnose(analysis)
	oldestWait := cause.DiagnoseOldestWait(analysis, diagnosis)

	r := newReport(in, analysis, diagnosis)
	r.Assessment.Headline = strings.TrimSpace(text.WorkSentence(analysis, plan) + " " + r.Headline())
	r.Assessment.Next = r.nextSteps(analysis, diagnosis, plan)
	r.Assessment.Wait = newWait(analysis, oldestWait)
	if diagnosis.Health == Progressing && diagnosis.Blamed == nil {
		r.awaitMachineWithOldError(analysis, diagnosis)
	}
	r.Assessment.ProviderFails = providerFails(analysis, oldestWait)
	silentProvider := cause.SilentProvider(analysis, diagnosis, oldestWait)
	if warning, found := cause.ProviderWarning(analysis, silentProvider); found {
		r.Assessment.Wait = Wait{Sentence: ProviderWarningSentence, Report: newLink(warning)}
		r.Assessment.ProviderFails, r.Assessment.waitQuotesEvent = true, true
		r.Assessment.Next = []string{text.AfterProviderWarning(t, warning)}
	}
	r.machineSteps = findMachineSteps(t, analysis.Steps, cmp.Or(diagnosis.Blamed, oldestWait.Blamed))
	r.addInPlaceNotes(analysis)

	// Tell the caller which further objects would explain more, and when a time limit ends next.
	r.missingObjects = append(objectsToFetch(analysis, diagnosis, awaitedPools), objectsForOldestWait(t, oldestWait)...)
	if silentProvider != nil {
		r.missingObjects = append(r.missingObjects, missingList(t, EventKind, silentProvider.Object)...)
	}
	r.Assessment.Due = awaitedPools.timer.Due()

	// This comes afterwards, so that it causes no further request or assessment.
	r.Assessment.Obstacle = findObstacle(analysis, diagnosis)

	// A second assessment of the pool must start from the same arguments.
	r.plan = plan
	r.callerHolds = in.Holds

	r.addWorkloadEvidence(analysis, diagnosis, oldestWait, findEvidence)
	return r
}

// findUnmet finds the unmet steps of a pool. It also returns the other pools that were assessed for that.
func (in *Input) findUnmet(t *tree.Tree) (cause.Analysis, *otherPools) {
	// The timer sees every comparison with the time, and so learns when the result can next change.
	timer := clock.New(in.Now)
	awaitedPools := &otherPools{reportOf: in.ReportOf, timer: timer}

	stepsInput := in.forSteps(t, timer, awaitedPools)
	found := steps.Find(stepsInput)

	// A hold is a wait by design, such as a pause. The caller knows some, and the steps show others.
	holds := text.WithOnDeleteAdvice(t, in.Holds)
	for _, unmet := range found.HoldSteps {
		holds = append(holds, text.Hold(t, unmet))
	}
	for _, hold := range holds {
		timer.Expect(hold.Ends)
	}

	analysis := cause.Analysis{
		Tree:         t,
		Input:        stepsInput,
		Steps:        found,
		Holds:        holds,
		Edits:        in.Edits,
		HasKnownEdit: in.Attributed,
		IsKnownError: text.IsKnownError,
	}
	return analysis, awaitedPools
}

func newReport(in Input, analysis cause.Analysis, diagnosis cause.Diagnosis) *Report {
	// The report's copy of the input includes what the analysis has found.
	in.Holds = analysis.Holds
	in.inPlaceUpdate = analysis.Tree.InPlaceUpdate

	r := &Report{
		Input:          in,
		Assessment:     newAssessment(analysis, diagnosis),
		callerProblems: callerProblems(in.Faults, analysis.Steps.OverdueOrBlocking),
		otherEvidence:  diagnosis.Evidence,
		chain:          diagnosis.Chain,
		hasWorkLeft:    analysis.Steps.ChangingOrUnavailable,
	}

	for _, unmet := range analysis.Steps.OverdueOrBlocking {
		r.reported = append(r.reported, newReportedStep(unmet))
	}
	r.newMachineFailsSilently = cause.NewMachineFailsSilently(analysis, diagnosis)
	r.Blockers, r.Latent = findBlockers(analysis) // Latent ones would block only the next rollout.
	return r
}

// nextSteps says what happens next. It is empty if the assessment already has advice for the user.
func (r *Report) nextSteps(analysis cause.Analysis, diagnosis cause.Diagnosis, plan Plan) []string {
	if len(r.Assessment.Advice) > 0 {
		return nil
	}

	if text.HasSpecialCase(analysis, steps.AwaitsControlPlaneUpgrade) {
		return []string{"the pool upgrades when the control plane has finished upgrading"}
	}

	// Underway is a condition that has only recently stopped HyperShift's operator.
	if stop := r.Assessment.Underway; stop != nil {
		return []string{"the HyperShift operator applies no change to the pool until " + stop.Type + " is True"}
	}

	// A blocker within its time limit does not change the health yet, but the user must still fix it.
	if len(r.actionableBlockers()) > 0 && !r.Deleting() {
		return r.Advice()
	}
	plan.Waits = text.WithOnDeleteAdvice(analysis.Tree, plan.Waits)
	return append(r.routineWaits(), text.Next(analysis, diagnosis, plan)...)
}

func newAssessment(analysis cause.Analysis, diagnosis cause.Diagnosis) Assessment {
	_, hasUnobservedEdit := analysis.Input.UnobservedEdit()
	replacement := cause.DecideReplacement(analysis, diagnosis)
	a := Assessment{
		Health:       diagnosis.Health,
		Since:        diagnosis.Since,
		Counts:       analysis.Tree.Counts,
		Summary:      text.Summary(analysis, diagnosis.Health),
		WaitingFor:   text.WaitingFor(analysis, diagnosis),
		Pending:      analysis.Steps.HasPendingWork,
		Rolling:      analysis.Tree.Work == Rollout,
		Unseen:       hasUnobservedEdit,
		Chain:        lists.Map(diagnosis.Chain, newLink),
		Also:         lists.Map(diagnosis.OtherFailures, newLink),
		Advice:       text.AdviceBeforeReplacing(analysis, diagnosis, replacement),
		Notes:        text.Notes(analysis, diagnosis),
		CauseSummary: text.SummarizeCauseWith(analysis, diagnosis, replacement),
		HidesVersion: analysis.Input.HidesVersion(),
		Ending:       text.AdviceToReplace(analysis.Tree, replacement),
	}
	if removeHooks := text.AdviceToRemoveHooks(analysis.Tree, diagnosis.Blamed); removeHooks != "" {
		a.Ending = text.EndWith(removeHooks)
	}
	a.Advice = a.Ending.Around(a.Advice)
	if warning := text.WarningForSecondMember(analysis.Tree); warning != "" && !a.Ending.HasSteps() {
		a.QuorumWarning, a.Notes = warning, slices.Insert(a.Notes, 0, warning)
	}
	a.LostConnection = analysis.Tree.LostConnection()

	if diagnosis.Blamed != nil && diagnosis.Blamed.IsOverdue() {
		a.Step = diagnosis.Blamed.Step
	}
	if diagnosis.Health == Suspended {
		a.Hold = analysis.Holds[0].Kind
	}
	for _, unmet := range analysis.Steps.StillWaiting {
		stopsOperator := unmet.Step == OperatorReconcile && conditions.StopsNodePoolReconcile(unmet.Condition)
		if stopsOperator {
			a.Underway = new(newLink(chain.ConditionLink(unmet.Object.Object, unmet.Condition)))
		}
	}
	return a
}

// otherPools assesses the pools that this pool waits for, such as the control plane of a worker pool. It
// remembers them, because their time limits and their missing objects affect this pool's result too.
type otherPools struct {
	reportOf func(*model.Object) *Report
	timer    clock.Timer
	assessed []*Report
}

func (o *otherPools) assess(pool *model.Object) steps.OtherPool {
	if o.reportOf == nil {
		return steps.OtherPool{}
	}

	r := o.reportOf(pool)
	a := r.Assessment
	o.timer.Expect(a.Due)
	o.assessed = append(o.assessed, r)

	other := steps.OtherPool{Since: a.Since, Chain: slices.Clone(r.chain), Advice: a.Advice}
	if a.Ending.HasSteps() { // The waiting pool would join them into one sentence.
		other.Advice = []string{text.AdviceToExplainFirst(pool)}
	}
	switch a.Health {
	case Stuck, Degraded:
		other.State = steps.OtherFailing
	case Progressing:
		other.State = steps.OtherProgressing
	case Healthy:
		other.State = steps.OtherHealthy
	default:
	}
	return other
}
