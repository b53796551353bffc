package partial

import (
	"strings"
	"text/template"
)

// condition is a truth value that may be unknown. Without a predicate it is the constant !negated.
type condition struct {
	*predicate
	negated bool
}

// predicate is an unknown truth value. standIn is its value with the stand-ins, the concrete values
// that are used in place of unknown inputs.
type predicate struct {
	id      string
	causes  Causes
	standIn bool
	// conjuncts, if set, are the two conditions of which this is the `and`.
	conjuncts []condition
}

func constant(value bool) condition { return condition{negated: !value} }

func (c condition) isConstant(value bool) bool { return c.predicate == nil && c.negated != value }

func (c condition) not() condition { return condition{c.predicate, !c.negated} }

func (c condition) holdsForStandIns() bool { return (c.predicate == nil || c.standIn) != c.negated }

func (c condition) key() string {
	key := "is"
	if c.negated {
		key = "not"
	}
	if c.predicate != nil {
		key += c.id
	}
	return key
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
	case a.isConstant(false), b.isConstant(true), a.key() == b.key():
		return a
	case b.isConstant(false), a.isConstant(true):
		return b
	case a.key() == b.not().key():
		return constant(false)
	}
	return condition{predicate: &predicate{id: hash("and", a.key(), b.key()), causes: a.causes.With(b.causes), standIn: a.holdsForStandIns() && b.holdsForStandIns(), conjuncts: []condition{a, b}}}
}

func or(a, b condition) condition { return and(a.not(), b.not()).not() }

// ifElse is a if c holds, and b otherwise.
func ifElse(c, a, b condition) condition {
	switch {
	case a.key() == b.key():
		return a
	case a.isConstant(true):
		return or(c, b)
	case b.isConstant(true):
		return or(c.not(), a)
	}
	return or(and(c, a), and(c.not(), b))
}

// maxConjunction limits how deep conjuncts are searched for facts.
const maxConjunction = 4

// simplify returns a constant if the conditions of the enclosing branches decide c.
func (e *Evaluator) simplify(c condition) condition { return e.simplifyAt(c, 0) }

func (e *Evaluator) simplifyAt(c condition, depth int) condition {
	if c.predicate == nil || len(e.facts) == 0 {
		return c
	}
	if value, ok := e.facts[c.id]; ok {
		return constant(value != c.negated)
	}
	if c.conjuncts == nil || depth == maxConjunction {
		return c
	}
	a, b := e.simplifyAt(c.conjuncts[0], depth+1), e.simplifyAt(c.conjuncts[1], depth+1)
	switch {
	case a.isConstant(false), b.isConstant(false):
		return constant(c.negated)
	case a.isConstant(true) && b.isConstant(true):
		return constant(!c.negated)
	}
	return c
}

// addFacts assumes that a condition holds. It returns the ids to pass to removeFacts.
func (e *Evaluator) addFacts(c condition) []string { return e.addFactsAt(c, 0) }

func (e *Evaluator) addFactsAt(c condition, depth int) (added []string) {
	if _, settled := e.facts[c.id]; settled {
		return nil
	}
	e.facts[c.id] = !c.negated
	added = []string{c.id}
	if !c.negated && depth < maxConjunction {
		for _, part := range c.conjuncts {
			added = append(added, e.addFactsAt(part, depth+1)...)
		}
	}
	return added
}

func (e *Evaluator) removeFacts(facts []string) {
	for _, id := range facts {
		delete(e.facts, id)
	}
}

// narrowToBranch drops the alternatives of a value that the enclosing branches rule out.
func (e *Evaluator) narrowToBranch(v any) any {
	for {
		c, ok := v.(*choice)
		if !ok {
			return v
		}
		switch when := e.simplify(c.when); {
		case when.isConstant(true):
			v = c.then
		case when.isConstant(false):
			v = c.otherwise
		default:
			return v
		}
	}
}

func (e *Evaluator) conditionValue(c condition) any { return e.choose(c, true, false) }

// conditionOfChoice combines the conditions that question gives for the two sides of a choice.
func (e *Evaluator) conditionOfChoice(v *choice, question func(any) condition) condition {
	then, otherwise := bothSides(e, v, question)
	return e.simplify(ifElse(v.when, then, otherwise))
}

// truthOf returns the condition under which `if` takes a value as true.
func (e *Evaluator) truthOf(v any) condition {
	v = e.narrowToBranch(v)
	if m, ok := asMap(v); ok {
		return e.hasEntries(m)
	}
	switch v := v.(type) {
	case missing:
		return constant(false)
	case *choice:
		return e.conditionOfChoice(v, e.truthOf)
	case Text:
		return e.truthOf(v.summary())
	case *unknown:
		if e.withCurrentEdits(v).nonEmpty {
			return constant(true)
		}
		return e.simplify(newCondition(e.withCurrentEdits(v), "truth", e.truthOf(v.standIn).holdsForStandIns()))
	}
	truth, _ := template.IsTrue(v)
	return constant(truth)
}

// existenceOf returns the condition under which a map entry exists.
func (e *Evaluator) existenceOf(entry any) condition {
	switch entry := e.narrowToBranch(entry).(type) {
	case missing:
		return constant(false)
	case *choice:
		return e.conditionOfChoice(entry, e.existenceOf)
	case *unknown:
		if entry.optional {
			return e.simplify(newCondition(e.withCurrentEdits(entry), "exists", !isMissing(entry.standIn)))
		}
	}
	return constant(true)
}

func (e *Evaluator) hasEntries(m map[string]any) condition {
	if e.isFilledLazyMap(m) {
		return constant(true)
	}
	for key, entry := range m {
		if key != unknownEntriesKey && e.existenceOf(entry).isConstant(true) {
			return constant(true)
		}
	}
	if len(m) == 0 {
		return constant(false)
	}
	keys := e.summarize(e.keysOnly(m))
	entries, _ := asMap(keys.standIn)
	return e.simplify(newCondition(keys, "entries", len(entries) > 0))
}
