package explain

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/pool"
)

// shownMessages are the controller messages that a page has already shown, the longest first. Other
// conditions and findings often repeat them word for word.
type shownMessages []string

// seeAbove replaces a message that was already shown.
const seeAbove = "(see above)"

// causeMessages returns the messages that the Cause section of a pool's page quotes.
func causeMessages(s pool.Status) shownMessages {
	if s.Cause == nil {
		return nil
	}
	var q shownMessages
	for _, c := range slices.Concat([]pool.Cause{*s.Cause}, s.Chain, s.Also) {
		q = q.with(c)
		if quotesFailureField(s, c) {
			q = q.withMessage(c.Message)
		}
	}
	return q
}

// quotesFailureField reports whether a cause is a field such as status.failureMessage. Unlike a condition or
// an Event, such a field has neither a type nor a time.
func quotesFailureField(s pool.Status, c pool.Cause) bool {
	return slices.ContainsFunc(s.Observations, func(o health.Observation) bool {
		return o.Type == "" && o.At.IsZero() && strings.HasSuffix(o.Text(), c.Message)
	})
}

// with adds the message of a condition, if it is long enough to be worth replacing. A cause without a
// condition is in our own words, which a finding may need to repeat.
func (q shownMessages) with(c pool.Cause) shownMessages {
	if c.Condition == "" {
		return q
	}
	return q.withMessage(c.Message)
}

func (q shownMessages) withMessage(message string) shownMessages {
	if len(message) < 2*len(seeAbove) {
		return q
	}
	q = append(slices.Clone(q), message)
	slices.SortStableFunc(q, func(a, b string) int { return cmp.Compare(len(b), len(a)) })
	return q
}

// omit replaces the shown messages in a text by seeAbove.
func (q shownMessages) omit(text string) string {
	for _, message := range q {
		text = strings.ReplaceAll(text, `"`+message+`"`, seeAbove)
		text = strings.ReplaceAll(text, message, seeAbove)
	}
	return text
}

// omitFrom returns a copy of a finding with omit applied to its messages.
func (q shownMessages) omitFrom(f model.Finding) *model.Finding {
	f.Message = q.omit(f.Message)
	f.Related = slices.Clone(f.Related)
	for i, r := range f.Related {
		f.Related[i].Message = q.omit(r.Message)
	}
	return &f
}
