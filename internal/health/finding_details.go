package health

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// maxDetails keeps the finding of a large pool readable.
const maxDetails = 10

// findingWithDetails returns the finding for a problem, with what the pool's objects report as details.
// Each detail comes from a chain.Link: one condition, failure message or Event of one object. The first
// goes into the message, and the others become related entries.
func (r *Report) findingWithDetails(p Problem) model.Finding {
	f := r.Finding(p, chain.Sanitize(p.Message))
	if details := r.relatedDetails(p); len(details) > 0 {
		f.Message = strings.TrimSuffix(f.Message, ".") + ". Status of " + details[0].Subject + ": " + details[0].Message
		f.Related = details[1:]
	}
	return f
}

// relatedDetails returns a finding's related entries: the conditions and Events of the report that the
// finding does not quote already. Objects of one kind that report the same text share an entry, which
// ends in "(and the same on 2 more)".
func (r *Report) relatedDetails(alreadyQuoted ...Problem) []model.Related {
	unquoted := withoutQuoted(append(r.stepLinks(), r.otherEvidence...), alreadyQuoted)

	var related []model.Related
	for _, group := range lists.GroupBy(unquoted, func(l chain.Link) string { return l.Object.Kind + l.Text() }) {
		link := group[0]
		isOfPoolItself := link.Object == r.Pool
		if len(related) < maxDetails || isOfPoolItself {
			message := link.Text() + andMore(len(group)-1)
			related = append(related, model.Related{Subject: link.Subject(), Message: message, Position: link.Object.At(link.At)})
		}
	}
	return related
}

// withoutQuoted returns one link for each condition of an object, except the quoted conditions. An
// Event or failure message has no condition type, so it is identified by its reason.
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

// stepLinks returns the details of the steps at which the pool is held up, such as a Machine's drain. Those
// are the causes of each step and, once it is overdue, its own condition, unless another finding has that.
func (r *Report) stepLinks() []chain.Link {
	var links []chain.Link
	for _, s := range r.reported {
		links = append(links, s.causes...)
		hasOwnFinding := s.kind == steps.Invalid || s.kind == steps.DedicatedFinding
		if hasOwnFinding || !s.overdue {
			continue
		}

		link := chain.ConditionLink(s.Object, s.Condition)
		blocksDeletion := s.kind == steps.Blocking && steps.IsDeletion(s.Step)
		if blocksDeletion && link.Message != "" {
			link = withOnlyMessage(link) // to agree with blockedBy in the JSON report
		}
		links = append(links, link)
	}
	return links
}

// withOnlyMessage drops "TYPE is False (REASON)" from a link's text, by clearing its type. The type moves to
// Reason, where withoutQuoted still recognizes the condition.
func withOnlyMessage(link chain.Link) chain.Link {
	link.Reason = cmp.Or(link.Type, link.Reason)
	link.Type = ""
	return link
}

func andMore(n int) string {
	if n <= 0 {
		return ""
	}
	return fmt.Sprintf(" (and the same on %d more)", n)
}
