package health

import (
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
)

// Finding makes a finding about the pool that points at a problem.
func (r *Report) Finding(at Problem, message string) checks.Finding {
	f := checks.Finding{Object: r.Pool.Ref(), Message: message, Position: at.Object.At(at.At)}
	if at.Object == r.Pool {
		f.Field = at.At.Path()
	}
	return f
}

// BlockerFinding names the first blocker in the message. The others, and the conditions
// that fail along with them, are related.
func (r *Report) BlockerFinding(prefix string, blockers []Blocker) checks.Finding {
	f := r.Finding(blockers[0].Problem, prefix+blockers[0].Subject()+": "+blockers[0].Message)
	f.Related = append(lists.Map(blockers[1:], Blocker.Related), r.Symptoms()...)
	return f
}

// Symptoms quotes the overdue conditions that belong in the finding of a blocker.
func (r *Report) Symptoms() []checks.Related {
	var quoted []Problem
	for _, b := range slices.Concat(r.Blockers, r.Latent) {
		quoted = append(quoted, b.Problem)
	}
	return details(quoted, r.symptoms())
}

// symptoms are the overdue conditions that a blocker or a diagnosis may explain, with the
// likely causes outside the pool.
func (r *Report) symptoms() []Problem {
	return append(lists.Filter(r.Overdue, func(p Problem) bool { return p.role != validity }), r.causesOutside()...)
}

// StuckFinding reports the diagnosis with its first piece of evidence. The rest is related.
func (r *Report) StuckFinding() checks.Finding {
	f := r.Finding(r.Stuck.Problem, r.Stuck.Message)
	f.Related = details(nil, slices.Concat(r.Stuck.Evidence, r.symptoms()))
	if len(f.Related) > 0 {
		f.Message += "; " + f.Related[0].Subject + ": " + f.Related[0].Message
		f.Related = f.Related[1:]
	}
	return f
}

// unexplained are the overdue conditions that no other finding quotes.
func (r *Report) unexplained() []Problem {
	blocked := len(r.Blockers) > 0 && !r.Paused
	switch {
	case r.Deleting():
		return nil
	case blocked, len(r.Latent) > 0, r.Stuck.Ailment != 0:
		return lists.Filter(r.Overdue, func(p Problem) bool { return p.role == validity })
	}
	return r.Overdue
}

// maxMachineDetails keeps the finding of a large pool readable.
const maxMachineDetails = 10

// details quotes the problems that say something new. Machines with the same problem are
// counted, and the pool's own conditions are never left out.
func details(quoted, problems []Problem) []checks.Related {
	var out []checks.Related
	machines := 0
	for _, group := range lists.Groups(problems, func(p Problem) string { return p.Message }) {
		group = slices.DeleteFunc(group, func(p Problem) bool { return slices.ContainsFunc(quoted, p.samePlace) })
		if len(group) == 0 {
			continue
		}
		detail := group[0].Related()
		if isMachine(group[0].Object) {
			if machines++; machines > maxMachineDetails {
				continue
			}
			if others := len(lists.Set(lists.Map(group, Problem.Subject))) - 1; others > 0 {
				detail.Message += fmt.Sprintf(" (and on %d more)", others)
			}
		}
		out = append(out, detail)
	}
	return out
}

func (p Problem) samePlace(other Problem) bool {
	return p.Object == other.Object && p.At.Path() == other.At.Path()
}

// Headline names the pool's worst problem in one sentence, "" when it has none.
func (r *Report) Headline() string {
	switch {
	case r.Stuck.Ailment == StuckDeletion:
		return "The deletion is stuck."
	case r.Deleting():
		return ""
	case len(r.Blockers) > 0:
		return "Blocked by " + r.BlockerNames() + "."
	case r.Stuck.Ailment == RemediationLoop:
		return "New machines do not join, and seem to be replaced in a loop."
	case r.Stuck.Ailment == Stall:
		return "No progress is visible."
	case len(r.Latent) > 0:
		return r.Latent[0].Subject() + " has a problem that may block the next rollout."
	case len(r.Overdue) > 0:
		return r.Overdue[0].Subject() + " has been unhealthy for " + r.ago(r.Overdue[0].since) + "."
	}
	return ""
}

// BlockerNames names the first blocker with its reason, and counts the others.
func (r *Report) BlockerNames() string {
	text := r.Blockers[0].Subject() + " (" + r.Blockers[0].Reason + ")"
	if more := len(r.Blockers) - 1; more > 0 {
		text += fmt.Sprintf(" and %d more", more)
	}
	return text
}
