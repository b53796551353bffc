package explain

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/pool"
)

// quotes are the messages of controllers that a page has shown, the longest first. Conditions
// of owners, blockers and findings embed them word for word.
type quotes []string

// seeAbove stands for a message that is shown already. A message is replaced only if that saves something.
const seeAbove = "(see above)"

func quotesOf(s pool.Status) quotes {
	if s.Cause == nil {
		return nil
	}
	var q quotes
	for _, c := range slices.Concat([]pool.Cause{*s.Cause}, s.Chain, s.Also) {
		q = q.with(c)
	}
	return q
}

// with adds the message of a condition. A cause without one is in our own words, which a finding may need.
func (q quotes) with(c pool.Cause) quotes {
	if c.Condition == "" || len(c.Message) < 2*len(seeAbove) {
		return q
	}
	q = append(slices.Clone(q), c.Message)
	slices.SortStableFunc(q, func(a, b string) int { return cmp.Compare(len(b), len(a)) })
	return q
}

// omit is a text without the messages.
func (q quotes) omit(text string) string {
	for _, message := range q {
		text = strings.ReplaceAll(text, `"`+message+`"`, seeAbove)
		text = strings.ReplaceAll(text, message, seeAbove)
	}
	return text
}

// omitFrom is a copy of a finding without the messages.
func (q quotes) omitFrom(f model.Finding) *model.Finding {
	f.Message, f.Related = q.omit(f.Message), slices.Clone(f.Related)
	for i, r := range f.Related {
		f.Related[i].Message = q.omit(r.Message)
	}
	return &f
}
