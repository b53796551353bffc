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

// Assess says whether a pool is all right and, if not, why. It reads nothing but its input.
// The plan only chooses the words of Headline and Next.
func Assess(in Input, plan Plan) *Report { return assess(in, plan, nil, nil) }

func assess(in Input, plan Plan, workload *WorkloadCluster, find EvidenceFinder) *Report {
	// The tree comes first, and is only read afterwards.
	t := tree.Build(in.forTree(workload))
	found, others := in.findUnmet(t)

	in.Empty = t.Empty
	knownHolds := in.Holds
	in.Holds = found.Holds

	// The first late step is the cause; without one, the oldest is awaited. The rest only words and copies.
	diagnosis := cause.Find(found)
	awaited := cause.Awaited(found, diagnosis)

	r := newReport(in, found, diagnosis)
	r.Assessment.headline = strings.TrimSpace(text.Work(found, plan) + " " + r.Headline())
	r.Assessment.next = r.next(found, diagnosis, plan)
	r.Assessment.wait = newWait(found, awaited)
	r.wanted = append(wanted(found, diagnosis, others), wantedForWait(t, awaited)...)
	r.Assessment.Due = others.timer.Due()
	r.plan = plan
	r.knownHolds = knownHolds
	r.addWorkloadEvidence(found, diagnosis, awaited, find)
	return r
}

// findUnmet goes through the steps of a tree. It also returns the pools that those asked for.
func (in *Input) findUnmet(t *tree.Tree) (cause.Input, *otherPools) {
	// Every comparison with the time goes through the timer, which so learns when the answer can change.
	timer := clock.New(in.Now)
	others := &otherPools{reportOf: in.ReportOf, timer: timer}

	pool := in.forSteps(t, timer, others)
	unmet := steps.Find(pool)

	// Some unmet steps are waits by design, and join the holds that the caller knows.
	holds := slices.Clone(in.Holds)
	for _, u := range unmet.Holding {
		holds = append(holds, text.Hold(t, u))
	}
	for _, hold := range holds {
		timer.Expect(hold.Ends)
	}

	return cause.Input{Pool: pool, Result: unmet, Holds: holds, Edits: in.Edits, Attributed: in.Attributed, Recognizes: text.Recognizes}, others
}

func newReport(in Input, found cause.Input, d cause.Diagnosis) *Report {
	r := &Report{
		Input:      in,
		Assessment: newAssessment(found, d),
		ruled:      ruledProblems(in.Faults, found.Reported),
		evidence:   d.Evidence,
		chain:      d.Chain,
		moves:      found.Moves,
	}

	for _, u := range found.Reported {
		r.reported = append(r.reported, newReportedStep(u))
	}
	r.Blockers, r.Latent = blockers(found)
	r.fillDeprecated(found)
	return r
}

func (r *Report) next(found cause.Input, d cause.Diagnosis, plan Plan) []string {
	if len(r.Assessment.Advice) > 0 {
		return nil
	}

	if stop := r.Assessment.Underway; stop != nil {
		return []string{"the operator applies no change to the pool until " + stop.Type + " is True"}
	}

	// A fault that is within its limit changes no health yet, but the pool does not go on before it ends.
	if len(r.obstacles()) > 0 && !r.Deleting() {
		return r.Advice()
	}
	return append(r.routineWaits(), text.Next(found, d, plan)...)
}

func newAssessment(found cause.Input, d cause.Diagnosis) Assessment {
	_, unseen := found.UnseenEdit()
	a := Assessment{
		Health:     d.Health,
		Since:      d.Since,
		Counts:     found.Counts,
		Summary:    text.Summary(found.Tree, d.Health),
		WaitingFor: text.WaitingFor(found, d),
		Pending:    found.Pending,
		Rolling:    found.Work == Rollout,
		Unseen:     unseen,
		Chain:      lists.Map(d.Chain, newLink),
		Also:       lists.Map(d.Also, newLink),
		Advice:     text.Advice(found, d),
		Notes:      text.Notes(found, d.Health),
		gist:       text.GistOf(found.Tree, d),
	}

	if d.Unmet != nil && d.Unmet.IsLate() {
		a.Step = d.Unmet.Step
	}
	if d.Health == Suspended {
		a.Hold = found.Holds[0].Kind
	}
	for _, u := range found.Waiting {
		if u.Step == OperatorPass && u.Condition.EndsPass() {
			a.Underway = new(newLink(chain.LinkOf(u.Object.Object, u.Condition)))
		}
	}
	return a
}

// otherPools assesses the pools that one waits for, and passes on what their answers depend on.
type otherPools struct {
	reportOf func(*model.Object) *Report
	timer    clock.Timer
	asked    []*Report
}

func (o *otherPools) assess(pool *model.Object) steps.OtherPool {
	if o.reportOf == nil {
		return steps.OtherPool{}
	}

	r := o.reportOf(pool)
	a := r.Assessment
	o.timer.Expect(a.Due)
	o.asked = append(o.asked, r)

	other := steps.OtherPool{Since: a.Since, Chain: slices.Clone(r.chain), Advice: a.Advice}
	switch a.Health {
	case Stuck, Degraded:
		other.Standing = steps.Failing
	case Progressing:
		other.Standing = steps.Advancing
	case Healthy:
		other.Standing = steps.InOrder
	default:
	}
	return other
}
