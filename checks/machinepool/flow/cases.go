package flow

import (
	"maps"
	"slices"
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
	Case
	// firstUndecided is the first condition that was needed and that the case lacks.
	firstUndecided string
	// assumeDefaults is true if the defaults of user variables may decide conditions.
	assumeDefaults bool
}

// assumedOutcome looks up a condition in the case. If it is missing, the result is false and the
// condition is recorded as undecided.
func (q *caseEvaluator) assumedOutcome(condition string) bool {
	value, known := q.Case[condition]
	if known {
		return value
	}
	// A value that equals one constant does not equal another.
	if subject, _, equals := strings.Cut(condition, equalsSeparator); equals {
		for other, holds := range q.Case {
			if s, _, ok := strings.Cut(other, equalsSeparator); ok && s == subject && holds {
				return false
			}
		}
	}
	if q.firstUndecided == "" {
		q.firstUndecided = condition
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
		q := &caseEvaluator{Case: cases[n]}
		holds := statement(q)
		if q.firstUndecided == "" {
			if holds {
				return q.Case, Yes
			}
			continue
		}
		for _, value := range []bool{true, false} {
			next := maps.Clone(q.Case)
			next[q.firstUndecided] = value
			cases = append(cases, next)
		}
	}
	return nil, No
}

// Contested returns the settings of a group's argument, such as its size, that compete with an
// autoscaler: they have a value in a case in which the group and one of the scalers exist. If scalers
// is empty, an external one is assumed. Null counts as a value unless computed is true, which means
// that the provider fills it in.
func (n *Node) Contested(argument string, computed bool, scalers []*Node) []Setting {
	settings := n.Settings(argument)
	var out []Setting
	for k, site := range n.argumentSites(argument) {
		_, competes := findCase(func(q *caseEvaluator) bool {
			scaled := len(scalers) == 0 || slices.ContainsFunc(scalers, q.exists)
			if !scaled || !q.exists(n) {
				return false
			}
			isInsideObject := len(site.subpath) > 0 // isNull can examine only a whole expression.
			nullCounts := !computed || isInsideObject
			return nullCounts || !q.isNull(site.instance, site.expr)
		})
		if competes == Yes {
			out = append(out, settings[k])
		}
	}
	return out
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
	q := &caseEvaluator{Case: i.run.assumedCase}
	value = q.isTrue(i, x)
	return value, q.firstUndecided == ""
}
