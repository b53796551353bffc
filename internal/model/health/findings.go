package health

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/clock"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// maxDetails keeps the finding of a large pool readable.
const maxDetails = 10

// Finding returns a finding about the pool, positioned at the problem.
func (r *Report) Finding(p Problem, message string) model.Finding {
	f := model.Finding{Object: r.Pool.Ref(), Message: message, Position: p.Object.At(p.At)}
	if p.Object == r.Pool {
		f.Field = p.At.Path()
	}
	return f
}

// stepsOfKind returns the reported steps of one kind. Each kind has its own finding.
func (r *Report) stepsOfKind(kind steps.Kind) []reportedStep {
	return lists.Filter(r.reported, func(s reportedStep) bool { return s.kind == kind })
}

func (r *Report) hasStepOfKind(kind steps.Kind) bool {
	return slices.ContainsFunc(r.reported, func(s reportedStep) bool { return s.kind == kind })
}

// Ruled returns the problems at the given steps that the caller found itself (Input.Faults) or has its
// own lint rules for. It includes those within their time limit, which do not change the health yet.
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

// relatedDetails returns a finding's related entries: each condition or Event (a chain.Link) that the
// report has and the finding does not quote already. Objects of one kind that report the same text
// share an entry.
func (r *Report) relatedDetails(alreadyQuoted ...Problem) []model.Related {
	unquoted := withoutQuoted(append(r.stepLinks(), r.otherEvidence...), alreadyQuoted)

	var related []model.Related
	for _, group := range lists.GroupBy(unquoted, func(l chain.Link) string { return l.Object.Kind + l.Text() }) {
		link := group[0]
		if len(related) < maxDetails || link.Object == r.Pool {
			message := link.Text() + andMore(len(group)-1)
			related = append(related, model.Related{Subject: link.Subject(), Message: message, Position: link.Object.At(link.At)})
		}
	}
	return related
}

// withoutQuoted returns one link for each condition of an object, except the quoted conditions. A
// report without a condition type is identified by its reason.
func withoutQuoted(links []chain.Link, alreadyQuoted []Problem) []chain.Link {
	type conditionKey struct {
		object    *model.Object
		condition string
	}
	seen := map[conditionKey]bool{}
	for _, p := range alreadyQuoted {
		seen[conditionKey{p.Object, cmp.Or(p.Condition.Type, p.Condition.Reason)}] = true
	}

	var unquoted []chain.Link
	for _, link := range links {
		at := conditionKey{link.Object, cmp.Or(link.Type, link.Reason)}
		if !seen[at] {
			seen[at] = true
			unquoted = append(unquoted, link)
		}
	}
	return unquoted
}

// stepLinks returns the causes of all reported steps, and the overdue steps without a finding of their own.
func (r *Report) stepLinks() []chain.Link {
	var links []chain.Link
	for _, s := range r.reported {
		links = append(links, s.causes...)
		hasOwnFinding := s.kind == steps.Invalid || s.kind == steps.ReportedByCaller
		if hasOwnFinding || !s.overdue {
			continue
		}

		link := chain.ConditionLink(s.Object, s.Condition)
		blocksDeletion := s.kind == steps.Blocking && steps.IsDeletion(s.Step)
		if blocksDeletion && link.Message != "" {
			// Quote only the message, as the output field blockedBy does.
			link.Reason = cmp.Or(link.Type, link.Reason)
			link.Type = ""
		}
		links = append(links, link)
	}
	return links
}

func andMore(n int) string {
	if n <= 0 {
		return ""
	}
	return fmt.Sprintf(" (and the same on %d more)", n)
}

// findingWithDetails returns a finding with the first detail in its message, and the others as related.
func (r *Report) findingWithDetails(p Problem) model.Finding {
	f := r.Finding(p, chain.Sanitize(p.Message))
	if details := r.relatedDetails(p); len(details) > 0 {
		f.Message = strings.TrimSuffix(f.Message, ".") + ". Status of " + details[0].Subject + ": " + details[0].Message
		f.Related = details[1:]
	}
	return f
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

// ageAndTime formats an age with a separate timer, as the assessment's timer would schedule a
// reassessment for it.
func (r *Report) ageAndTime(since time.Time) string {
	return chain.Reader{Timer: clock.Timer{}.At(r.Now)}.AgeAndTime(since)
}

// stepsWithoutOtherFinding returns the failing conditions that no other finding quotes.
func (r *Report) stepsWithoutOtherFinding() []reportedStep {
	if r.otherFindingCoversConditions() {
		return r.stepsOfKind(steps.Invalid)
	}
	return lists.Filter(r.reported, func(s reportedStep) bool { return s.kind == steps.Invalid || s.kind == steps.Unhealthy })
}

// otherFindingCoversConditions reports whether another finding already lists the failing conditions.
// Routine waits do not count, as they must not hide a failure. Latent has the problems that would block
// only the next rollout.
func (r *Report) otherFindingCoversConditions() bool {
	isBlocked := len(r.actionableBlockers()) > 0 && !r.Paused
	if isBlocked || len(r.Latent) > 0 || r.hasStepOfKind(steps.Stalled) || r.hasStepOfKind(steps.Looping) {
		return true
	}
	return slices.ContainsFunc(r.reported, func(s reportedStep) bool { return s.kind == steps.ReportedByCaller && s.effect != steps.BlocksNothing })
}

// Headline names the pool's worst problem in one sentence, "" when it has none.
func (r *Report) Headline() string {
	switch {
	case r.deletionIsStuck():
		return "The deletion is stuck."
	case r.Deleting():
		return ""
	case len(r.actionableBlockers()) > 0:
		return "Blocked by " + blockerNames(r.actionableBlockers()) + "."
	case r.hasStepOfKind(steps.Looping):
		return "New machines do not join, and seem to be replaced in a loop."
	case r.hasStepOfKind(steps.Stalled):
		return "No progress is visible."
	case len(r.Latent) > 0:
		return r.Latent[0].Subject() + " has a problem that may block the next rollout."
	}

	if failing := r.stepsWithoutOtherFinding(); len(failing) > 0 {
		return failing[0].Subject() + " has been unhealthy for " + r.ageAndTime(failing[0].Since) + "."
	}
	return ""
}

func blockerNames(blockers []Blocker) string {
	names := blockers[0].Subject() + " (" + blockers[0].Reason + ")"
	if more := len(blockers) - 1; more > 0 {
		names += fmt.Sprintf(" and %d more", more)
	}
	return names
}
