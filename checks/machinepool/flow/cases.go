package flow

import (
	"maps"
	"strings"

	"github.com/hashicorp/hcl/v2/hclsyntax"
)

// Case is an assumed outcome for conditions that the inputs do not decide. Its keys are the conditions'
// canonical texts, so equal conditions have the same outcome.
//
// That shows that these resources never exist together, although var.on is unknown:
//
//	for_each = toset([for x in var.other : x if var.on])
//	for_each = toset([for x in var.other : x if !var.on])
type Case map[string]bool

// caseEvaluator evaluates conditions in one Case.
type caseEvaluator struct {
	assumed Case
	// firstUndecided is the first condition that was needed and that the case lacks.
	firstUndecided string
	// assumeDefaults is true if the defaults of user variables may decide conditions.
	assumeDefaults bool
}

// assumedOutcome looks up a condition in the case. If it is missing, the result is false and the
// condition is recorded as undecided.
func (q *caseEvaluator) assumedOutcome(condition string) bool {
	value, known := q.assumed[condition]
	if known {
		return value
	}
	if q.firstUndecided == "" && !q.isRuledOut(condition) {
		q.firstUndecided = condition
	}
	return false
}

// isRuledOut reports whether condition compares a value with a constant, as in x == "a", while the case
// already assumes that it equals another one.
func (q *caseEvaluator) isRuledOut(condition string) bool {
	subject, _, isComparison := strings.Cut(condition, equalsSeparator)
	if !isComparison {
		return false
	}
	for other, holds := range q.assumed {
		if otherSubject, _, ok := strings.Cut(other, equalsSeparator); ok && otherSubject == subject && holds {
			return true
		}
	}
	return false
}

const caseLimit = 256

// findCase searches for a case in which statement is true. It returns Maybe if there are too many
// cases.
//
// The search starts without assumptions. Whenever statement asks for a condition that the case lacks,
// its answer is discarded, and two cases are queued: one in which that condition is true, and one in
// which it is false.
func findCase(statement func(*caseEvaluator) bool) (Case, Certainty) {
	cases := []Case{{}}
	for n := 0; n < len(cases); n++ {
		if n == caseLimit {
			return nil, Maybe
		}
		q := &caseEvaluator{assumed: cases[n]}
		holds := statement(q)
		if q.firstUndecided == "" {
			if holds {
				return q.assumed, Yes
			}
			continue
		}
		for _, value := range []bool{true, false} {
			next := maps.Clone(q.assumed)
			next[q.firstUndecided] = value
			cases = append(cases, next)
		}
	}
	return nil, No
}

// Present returns a case in which the resource has instances. ok is false if none was found.
func (n *Node) Present() (c Case, ok bool) {
	c, found := findCase(func(q *caseEvaluator) bool { return q.exists(n) })
	return c, found == Yes
}

// assumedOutcome returns the value of a condition in the case that the run assumes.
func (i *moduleInstance) assumedOutcome(x hclsyntax.Expression) (value, known bool) {
	if len(i.run.assumedCase) == 0 {
		return false, false
	}
	q := &caseEvaluator{assumed: i.run.assumedCase}
	value = q.isTrue(i, x)
	return value, q.firstUndecided == ""
}
