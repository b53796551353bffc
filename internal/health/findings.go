package health

import (
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/clock"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Finding returns a finding about the pool, positioned at the problem.
func (r *Report) Finding(p Problem, message string) model.Finding {
	f := model.Finding{Object: r.Pool.Ref(), Message: message, Position: p.Object.At(p.At)}
	if p.Object == r.Pool {
		f.Field = p.At.Path()
	}
	return f
}

// stepsOfKind returns the unfinished steps for one kind of finding, such as a stall or a remediation loop.
func (r *Report) stepsOfKind(kind steps.FindingKind) []reportedStep {
	return lists.Filter(r.reported, func(s reportedStep) bool { return s.kind == kind })
}

func (r *Report) hasStepOfKind(kind steps.FindingKind) bool {
	return slices.ContainsFunc(r.reported, func(s reportedStep) bool { return s.kind == kind })
}

// Ruled returns the problems at the given steps for the lint rules of one kind of pool to report, such as a
// NodePool's invalid release image. It includes those within their time limit, which do not change the
// health yet.
func (r *Report) Ruled(steps ...Step) []Problem {
	return lists.Filter(r.callerProblems, func(p Problem) bool { return slices.Contains(steps, p.Step) })
}

// BlockerFinding returns a finding whose message names the first blocker. The other blockers and
// failures become its related entries.
func (r *Report) BlockerFinding(prefix string, blockers []Blocker) model.Finding {
	f := r.Finding(blockers[0].Problem, prefix+blockers[0].Subject()+": "+blockers[0].Message)
	f.Related = append(lists.Map(blockers[1:], Blocker.Related), r.Symptoms()...)
	return f
}

// Symptoms returns the failures besides the blockers, as related entries for a blocker's finding.
func (r *Report) Symptoms() []model.Related {
	return r.relatedDetails(lists.Map(slices.Concat(r.Blockers, r.Latent), func(b Blocker) Problem { return b.Problem })...)
}

// DeletionFinding reports a deletion that is Stuck.
func (r *Report) DeletionFinding() (model.Finding, bool) {
	if !r.deletionIsStuck() {
		return model.Finding{}, false
	}
	return r.findingWithDetails(r.deletionProblem()), true
}

func (r *Report) deletionIsStuck() bool { return r.Assessment.Health == Stuck && r.Deleting() }

// deletionProblem says for how long the pool or its parent has been deleting.
func (r *Report) deletionProblem() Problem {
	o := r.Pool
	subject := "the pool"
	if !conditions.IsDeleting(o) {
		o = r.Parent
		subject = o.Kind + " " + o.Name
	}

	timestamp := o.Get("metadata", "deletionTimestamp")
	message := subject + " has been deleting for " + r.ageAndTime(timestamp.Time()) + chain.HeldByFinalizers(o)
	if r.Paused {
		message += ", and the pool is paused"
	}
	return Problem{Object: o, At: timestamp, Message: message, Condition: Condition{Reason: "DeletionPending"}}
}

// ageAndTime formats an age with its timestamp, as of the report's time.
func (r *Report) ageAndTime(since time.Time) string {
	return chain.Reader{Timer: clock.Timer{}.At(r.Now)}.AgeAndTime(since)
}
