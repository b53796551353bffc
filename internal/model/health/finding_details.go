package health

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// maxDetails keeps the finding of a large pool readable.
const maxDetails = 10

// findingWithDetails returns a finding with the first detail in its message, and the others as related.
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
		hasOwnFinding := s.kind == steps.Invalid || s.kind == steps.DedicatedFinding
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
