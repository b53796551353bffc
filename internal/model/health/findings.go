package health

import (
	"cmp"
	"fmt"
	"slices"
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

// Finding makes a finding about the pool that points at a problem.
func (r *Report) Finding(p Problem, message string) model.Finding {
	f := model.Finding{Object: r.Pool.Ref(), Message: message, Position: p.Object.At(p.At)}
	if p.Object == r.Pool {
		f.Field = p.At.Path()
	}
	return f
}

// ofKind lists the steps that one rule reports.
func (r *Report) ofKind(kind steps.Kind) []reportedStep {
	return lists.Filter(r.reported, func(s reportedStep) bool { return s.kind == kind })
}

func (r *Report) has(kind steps.Kind) bool {
	return slices.ContainsFunc(r.reported, func(s reportedStep) bool { return s.kind == kind })
}

// Ruled lists the problems of some steps that have a rule of the caller. Those that began as
// a Fault are listed at once, although they change the health only after their limit.
func (r *Report) Ruled(steps ...Step) []Problem {
	return lists.Filter(r.ruled, func(p Problem) bool { return slices.Contains(steps, p.Step) })
}

// BlockerFinding names the first blocker in the message. The others, and what fails along
// with them, are related.
func (r *Report) BlockerFinding(prefix string, blockers []Blocker) model.Finding {
	f := r.Finding(blockers[0].Problem, prefix+blockers[0].Subject()+": "+blockers[0].Message)
	f.Related = append(lists.Map(blockers[1:], Blocker.Related), r.Symptoms()...)
	return f
}

// Symptoms quotes what belongs in the finding of a blocker, beside the blockers.
func (r *Report) Symptoms() []model.Related {
	return r.details(lists.Map(slices.Concat(r.Blockers, r.Latent), func(b Blocker) Problem { return b.Problem })...)
}

// details quotes the causes, the other steps and the evidence, except what has been said.
// Objects that report the same are counted.
func (r *Report) details(said ...Problem) []model.Related {
	type place struct {
		object    *model.Object
		condition string
	}
	seen := map[place]bool{}
	for _, p := range said {
		seen[place{p.Object, cmp.Or(p.Condition.Type, p.Condition.Reason)}] = true
	}

	var fresh []chain.Link
	for _, link := range append(r.stepLinks(), r.evidence...) {
		at := place{link.Object, cmp.Or(link.Type, link.Reason)}
		if !seen[at] {
			seen[at] = true
			fresh = append(fresh, link)
		}
	}

	var related []model.Related
	for _, group := range lists.Groups(fresh, func(l chain.Link) string { return l.Object.Kind + l.Text() }) {
		link := group[0]
		if len(related) < maxDetails || link.Object == r.Pool {
			message := link.Text() + andMore(len(group)-1)
			related = append(related, model.Related{Subject: link.Subject(), Message: message, Position: link.Object.At(link.At)})
		}
	}
	return related
}

// stepLinks has the causes of all reported steps, and the late steps that have no finding of their own.
func (r *Report) stepLinks() []chain.Link {
	var links []chain.Link
	for _, s := range r.reported {
		links = append(links, s.causes...)
		hasOwnFinding := s.kind == steps.Invalid || s.kind == steps.Ruled
		if hasOwnFinding || !s.late {
			continue
		}

		link := chain.LinkOf(s.Object, s.Condition)
		blocksDeletion := s.kind == steps.Blocking && steps.OfDeletion(s.Step)
		if blocksDeletion && link.Message != "" {
			// blockedBy words it by the message alone.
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
	return fmt.Sprintf(" (and on %d more)", n)
}

// withEvidence reports a problem of the whole pool with its first detail. The rest is related.
func (r *Report) withEvidence(p Problem) model.Finding {
	f := r.Finding(p, chain.Printable(p.Message))
	if details := r.details(p); len(details) > 0 {
		f.Message += "; " + details[0].Subject + ": " + details[0].Message
		f.Related = details[1:]
	}
	return f
}

// DeletionFinding reports a deletion that is Stuck.
func (r *Report) DeletionFinding() (model.Finding, bool) {
	if !r.deletionIsStuck() {
		return model.Finding{}, false
	}
	return r.withEvidence(r.deletion()), true
}

func (r *Report) deletionIsStuck() bool { return r.Assessment.Health == Stuck && r.Deleting() }

// deletion says for how long the pool or its parent has been deleting.
func (r *Report) deletion() Problem {
	o := r.Pool
	who := "the pool"
	if !conditions.Deleting(o) {
		o = r.Parent
		who = o.Kind + " " + o.Name
	}

	timestamp := o.Get("metadata", "deletionTimestamp")
	message := who + " has been deleting for " + r.ageAndTime(timestamp.Time()) + chain.HeldByFinalizers(o)
	if r.Paused {
		message += ", and the pool is paused"
	}
	return Problem{Object: o, At: timestamp, Message: message, Condition: Condition{Reason: "DeletionPending"}}
}

// ageAndTime makes no answer due, because commands that watch only count findings.
func (r *Report) ageAndTime(since time.Time) string {
	return chain.Reader{Timer: clock.Timer{}.At(r.Now)}.AgeAndTime(since)
}

// unexplained are the failing conditions that no other finding quotes.
func (r *Report) unexplained() []reportedStep {
	if r.anotherFindingQuotes() {
		return r.ofKind(steps.Invalid)
	}
	return lists.Filter(r.reported, func(s reportedStep) bool { return s.kind == steps.Invalid || s.kind == steps.Unhealthy })
}

// anotherFindingQuotes leaves out the finding of a routine wait, which must not hide a failure.
func (r *Report) anotherFindingQuotes() bool {
	switch {
	case len(r.obstacles()) > 0 && !r.Paused, len(r.Latent) > 0, r.has(steps.Stalled), r.has(steps.Looping):
		return true
	}
	return slices.ContainsFunc(r.reported, func(s reportedStep) bool { return s.kind == steps.Ruled && s.effect != steps.BesideWork })
}

// Headline names the pool's worst problem in one sentence, "" when it has none.
func (r *Report) Headline() string {
	switch {
	case r.deletionIsStuck():
		return "The deletion is stuck."
	case r.Deleting():
		return ""
	case len(r.obstacles()) > 0:
		return "Blocked by " + blockerNames(r.obstacles()) + "."
	case r.has(steps.Looping):
		return "New machines do not join, and seem to be replaced in a loop."
	case r.has(steps.Stalled):
		return "No progress is visible."
	case len(r.Latent) > 0:
		return r.Latent[0].Subject() + " has a problem that may block the next rollout."
	}

	if failing := r.unexplained(); len(failing) > 0 {
		return failing[0].Subject() + " has been unhealthy for " + r.ageAndTime(failing[0].Since) + "."
	}
	return ""
}

// blockerNames names the first blocker with its reason, and counts the others.
func blockerNames(blockers []Blocker) string {
	names := blockers[0].Subject() + " (" + blockers[0].Reason + ")"
	if more := len(blockers) - 1; more > 0 {
		names += fmt.Sprintf(" and %d more", more)
	}
	return names
}
