package partial

import (
	"strings"
	"text/template"
)

// condition is a truth value. It is a constant if it has no test.
type condition struct {
	*test
	negated bool
}

// test is a truth value that is not known.
type test struct {
	id      string
	causes  Causes
	standIn bool
	// all, if set, are the conditions that must all hold.
	all []condition
}

func constant(value bool) condition { return condition{negated: !value} }

func (c condition) is(value bool) bool { return c.test == nil && c.negated != value }

func (c condition) not() condition { return condition{c.test, !c.negated} }

// likely is the value with the stand-ins.
func (c condition) likely() bool { return (c.test == nil || c.standIn) != c.negated }

func (c condition) key() string {
	key := "is"
	if c.negated {
		key = "not"
	}
	if c.test != nil {
		key += c.id
	}
	return key
}

// excludes reports whether two keys are those of a condition and its negation.
func excludes(a, b string) bool {
	if id, ok := strings.CutPrefix(a, "is"); ok {
		return b == "not"+id
	}
	id, ok := strings.CutPrefix(a, "not")
	return ok && b == "is"+id
}

// ask makes a condition about an unknown value.
func ask(u *unknown, question string, standIn bool) condition {
	return condition{test: &test{id: hash(question, u.id), causes: u.causes.withoutCode(), standIn: standIn}}
}

func and(a, b condition) condition {
	switch {
	case a.is(false), b.is(true), a.key() == b.key():
		return a
	case b.is(false), a.is(true):
		return b
	case a.key() == b.not().key():
		return constant(false)
	}
	return condition{test: &test{id: hash("and", a.key(), b.key()), causes: a.causes.With(b.causes), standIn: a.likely() && b.likely(), all: []condition{a, b}}}
}

func or(a, b condition) condition { return and(a.not(), b.not()).not() }

// either is a if c holds, and b otherwise.
func either(c, a, b condition) condition {
	switch {
	case a.key() == b.key():
		return a
	case a.is(true):
		return or(c, b)
	case b.is(true):
		return or(c.not(), a)
	}
	return or(and(c, a), and(c.not(), b))
}

// maxConjunction is how deep the parts of a condition are searched for what is known.
const maxConjunction = 4

// decide returns a constant if the branches around the evaluation settle a condition.
func (e *Evaluator) decide(c condition) condition { return e.decideAt(c, 0) }

func (e *Evaluator) decideAt(c condition, depth int) condition {
	if c.test == nil || len(e.facts) == 0 {
		return c
	}
	if value, ok := e.facts[c.id]; ok {
		return constant(value != c.negated)
	}
	if c.all == nil || depth == maxConjunction {
		return c
	}
	a, b := e.decideAt(c.all[0], depth+1), e.decideAt(c.all[1], depth+1)
	switch {
	case a.is(false), b.is(false):
		return constant(c.negated)
	case a.is(true) && b.is(true):
		return constant(!c.negated)
	}
	return c
}

// suppose takes a condition for true. It returns the facts to forget afterwards.
func (e *Evaluator) suppose(c condition, depth int) (added []string) {
	if _, settled := e.facts[c.id]; settled {
		return nil
	}
	e.facts[c.id], added = !c.negated, []string{c.id}
	if !c.negated && depth < maxConjunction {
		for _, part := range c.all {
			added = append(added, e.suppose(part, depth+1)...)
		}
	}
	return added
}

func (e *Evaluator) forget(facts []string) {
	for _, id := range facts {
		delete(e.facts, id)
	}
}

// resolve drops the alternatives of a value that the branches around it rule out.
func (e *Evaluator) resolve(v any) any {
	for {
		c, ok := v.(*choice)
		if !ok {
			return v
		}
		switch when := e.decide(c.when); {
		case when.is(true):
			v = c.then
		case when.is(false):
			v = c.otherwise
		default:
			return v
		}
	}
}

// boolean turns a condition into a value.
func (e *Evaluator) boolean(c condition) any { return e.choose(c, true, false) }

// across answers a question for each alternative of a value.
func (e *Evaluator) across(v *choice, question func(any) condition) condition {
	then, otherwise := bothSides(e, v, question)
	return e.decide(either(v.when, then, otherwise))
}

// truth is what `if` makes of a value.
func (e *Evaluator) truth(v any) condition {
	v = e.resolve(v)
	if m, ok := asMap(v); ok {
		return e.hasEntries(m)
	}
	switch v := v.(type) {
	case missing:
		return constant(false)
	case *choice:
		return e.across(v, e.truth)
	case Text:
		return e.truth(v.summary())
	case *unknown:
		if e.edited(v).filled {
			return constant(true)
		}
		return e.decide(ask(e.edited(v), "truth", e.truth(v.standIn).likely()))
	}
	truth, _ := template.IsTrue(v)
	return constant(truth)
}

// exists says whether the entry of a map is there.
func (e *Evaluator) exists(entry any) condition {
	switch entry := e.resolve(entry).(type) {
	case missing:
		return constant(false)
	case *choice:
		return e.across(entry, e.exists)
	case *unknown:
		if entry.optional {
			return e.decide(ask(e.edited(entry), "exists", !isMissing(entry.standIn)))
		}
	}
	return constant(true)
}

func (e *Evaluator) hasEntries(m map[string]any) condition {
	if e.isFilledLazyMap(m) {
		return constant(true)
	}
	for key, entry := range m {
		if key != restKey && e.exists(entry).is(true) {
			return constant(true)
		}
	}
	if len(m) == 0 {
		return constant(false)
	}
	keys := e.summarize(e.keysOf(m))
	entries, _ := asMap(keys.standIn)
	return e.decide(ask(keys, "entries", len(entries) > 0))
}
