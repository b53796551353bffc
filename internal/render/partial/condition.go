package partial

import "strings"

// condition is the truth value of a template expression, which may depend on an unknown input:
//
//	                 predicate       negated
//	true             nil             false
//	false            nil             true
//	.encrypted       "is it true?"   false
//	not .encrypted   "is it true?"   true
type condition struct {
	*predicate
	negated bool
}

// predicate is a yes-or-no question whose answer is unknown.
type predicate struct {
	// id is the same wherever the same question is asked about the same value.
	id     string
	causes Causes
	// standIn is the answer that is assumed for rendering.
	standIn bool
	// conjuncts, if set, are the two conditions of which this is the `and`.
	conjuncts []condition
}

// The values of predicate.standIn.
const (
	likelyToHold   = true
	unlikelyToHold = false
)

func constant(value bool) condition { return condition{negated: !value} }

func (c condition) isKnown() bool { return c.predicate == nil }

func (c condition) isConstant(value bool) bool { return c.isKnown() && c.negated != value }

func (c condition) not() condition { return condition{c.predicate, !c.negated} }

// holdsForStandIns reports whether c is true with the answers that are assumed for rendering.
func (c condition) holdsForStandIns() bool {
	if c.isKnown() {
		return !c.negated
	}
	return c.standIn != c.negated
}

// key identifies the condition: "is" or "not", followed by the id of its predicate.
func (c condition) key() string {
	prefix, id := "is", ""
	if c.negated {
		prefix = "not"
	}
	if c.predicate != nil {
		id = c.id
	}
	return prefix + id
}

func (c condition) equals(other condition) bool {
	if c.isKnown() || other.isKnown() {
		return c == other
	}
	return c.negated == other.negated && c.id == other.id
}

// areOpposite reports whether two keys are those of a condition and its negation.
func areOpposite(a, b string) bool {
	if id, ok := strings.CutPrefix(a, "is"); ok {
		return b == "not"+id
	}
	id, ok := strings.CutPrefix(a, "not")
	return ok && b == "is"+id
}

// newCondition makes a condition about an unknown value. The same question gives the same id.
func newCondition(u *unknown, question string, standIn bool) condition {
	return condition{predicate: &predicate{id: hash(question, u.id), causes: u.causes.withoutActions(), standIn: standIn}}
}

func and(a, b condition) condition {
	switch {
	case a.isConstant(false), b.isConstant(true), a.equals(b):
		return a
	case b.isConstant(false), a.isConstant(true):
		return b
	case a.equals(b.not()):
		return constant(false)
	}
	return condition{predicate: &predicate{
		id:        hash("and", a.key(), b.key()),
		causes:    a.causes.With(b.causes),
		standIn:   a.holdsForStandIns() && b.holdsForStandIns(),
		conjuncts: []condition{a, b},
	}}
}

func or(a, b condition) condition { return and(a.not(), b.not()).not() }

// ifElse is a if c holds, and b otherwise.
func ifElse(c, a, b condition) condition {
	switch {
	case a.equals(b):
		return a
	case a.isConstant(true):
		return or(c, b)
	case b.isConstant(true):
		return or(c.not(), a)
	}
	return or(and(c, a), and(c.not(), b))
}
