package health

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/clock"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/cause"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/text"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Assess reports whether a pool is healthy and, if not, why. It links the pool's objects into a tree,
// finds the unmet steps (work that a controller has not finished), and picks the cause. plan only
// affects the wording of Headline and Next.
func Assess(in Input, plan Plan) *Report { return assess(in, plan, nil, nil) }

// assess implements Assess. workload and findEvidence are nil unless the pool's workload cluster was
// read.
func assess(in Input, plan Plan, workload *WorkloadCluster, findEvidence EvidenceFinder) *Report {
	t := tree.Build(in.forTree(workload))
	analysis, awaitedPools := in.findUnmet(t)

	// The report keeps a copy of the input, completed with what the analysis found.
	in.Empty = t.WantsNoMachines
	callerHolds := in.Holds
	in.Holds = analysis.Holds

	// The first overdue step is the cause. Without one, the oldest wait is shown instead.
	diagnosis := cause.Diagnose(analysis)
	oldestWait := cause.DiagnoseOldestWait(analysis, diagnosis)

	r := newReport(in, analysis, diagnosis)
	r.Assessment.headline = strings.TrimSpace(text.WorkSentence(analysis, plan) + " " + r.Headline())
	r.Assessment.next = r.nextSteps(analysis, diagnosis, plan)
	r.Assessment.wait = newWait(analysis, oldestWait)

	r.missingObjects = append(objectsToFetch(analysis, diagnosis, awaitedPools), objectsForOldestWait(t, oldestWait)...)
	r.Assessment.Due = awaitedPools.timer.Due()
	r.plan = plan
	r.callerHolds = callerHolds
	r.addWorkloadEvidence(analysis, diagnosis, oldestWait, findEvidence)
	return r
}

// findUnmet finds the unmet steps of a pool. It also returns the other pools that were assessed for that.
func (in *Input) findUnmet(t *tree.Tree) (cause.Input, *otherPools) {
	// The timer sees every comparison with the time, and so learns when the result can next change.
	timer := clock.New(in.Now)
	awaitedPools := &otherPools{reportOf: in.ReportOf, timer: timer}

	pool := in.forSteps(t, timer, awaitedPools)
	unmet := steps.Find(pool)

	// Some unmet steps are waits by design, and join the holds that the caller knows.
	holds := slices.Clone(in.Holds)
	for _, u := range unmet.HoldSteps {
		holds = append(holds, text.Hold(t, u))
	}
	for _, hold := range holds {
		timer.Expect(hold.Ends)
	}

	return cause.Input{Tree: t, Pool: pool, Steps: unmet, Holds: holds, Edits: in.Edits, HasKnownEdit: in.Attributed, IsKnownError: text.HasSymptom}, awaitedPools
}

func newReport(in Input, analysis cause.Input, d cause.Diagnosis) *Report {
	r := &Report{
		Input:          in,
		Assessment:     newAssessment(analysis, d),
		callerProblems: callerProblems(in.Faults, analysis.Steps.ReportedSteps),
		otherEvidence:  d.Evidence,
		chain:          d.Chain,
		hasWorkLeft:    analysis.Steps.Unsettled,
	}

	for _, u := range analysis.Steps.ReportedSteps {
		r.reported = append(r.reported, newReportedStep(u))
	}
	r.Blockers, r.Latent = findBlockers(analysis)
	r.fillDeprecated(analysis)
	return r
}

// nextSteps says what the controllers do next. It is empty if the user must act.
func (r *Report) nextSteps(analysis cause.Input, d cause.Diagnosis, plan Plan) []string {
	if len(r.Assessment.Advice) > 0 {
		return nil
	}

	// Underway is a condition that has only recently stopped HyperShift's operator.
	if stop := r.Assessment.Underway; stop != nil {
		return []string{"the HyperShift operator applies no change to the pool until " + stop.Type + " is True"}
	}

	// A blocker within its time limit does not change the health yet, but the user must still fix it.
	if len(r.actionableBlockers()) > 0 && !r.Deleting() {
		return r.Advice()
	}
	return append(r.routineWaits(), text.Next(analysis, d, plan)...)
}

func newAssessment(analysis cause.Input, d cause.Diagnosis) Assessment {
	_, hasUnobservedEdit := analysis.Pool.UnseenEdit()
	a := Assessment{
		Health:       d.Health,
		Since:        d.Since,
		Counts:       analysis.Tree.Counts,
		Summary:      text.Summary(analysis.Tree, d.Health),
		WaitingFor:   text.WaitingFor(analysis, d),
		Pending:      analysis.Steps.HasPendingWork,
		Rolling:      analysis.Tree.Work == Rollout,
		Unseen:       hasUnobservedEdit,
		Chain:        lists.Map(d.Chain, newLink),
		Also:         lists.Map(d.OtherFailures, newLink),
		Advice:       text.Advice(analysis, d),
		Notes:        text.Notes(analysis, d.Health),
		causeSummary: text.SummarizeCause(analysis.Tree, d),
	}

	if d.Unmet != nil && d.Unmet.IsOverdue() {
		a.Step = d.Unmet.Step
	}
	if d.Health == Suspended {
		a.Hold = analysis.Holds[0].Kind
	}
	for _, u := range analysis.Steps.WaitingSteps {
		stopsOperator := u.Step == OperatorReconcile && u.Condition.EndsPass()
		if stopsOperator {
			a.Underway = new(newLink(chain.ConditionLink(u.Object.Object, u.Condition)))
		}
	}
	return a
}

// otherPools assesses the pools that this pool waits for, and records what their results depend on.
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
