package partial

import "text/template"

// truthOf returns the condition under which a template's `if` takes a value as true. It is a constant
// for a known value. For an unknown one, such as an encrypted flag, it is an open question whose likely
// answer comes from the value's stand-in, the concrete value that is rendered in its place.
//
// narrowToBranch and simplify use what the enclosing branches imply: within {{ if .on }}, .on is true.
func (e *Evaluator) truthOf(v any) condition {
	v = e.narrowToBranch(v)
	if m, ok := asMap(v); ok {
		return e.hasEntries(m)
	}
	switch v := v.(type) {
	case bool:
		return constant(v)
	case missing:
		return constant(false)
	case *choice: // one of two values, depending on an unknown condition
		return e.conditionOfChoice(v, e.truthOf)
	case Text: // template output with unknown parts
		return e.truthOf(v.summary())
	case *unknown:
		// An unknown map is another value after each `set` or `merge`, so the question includes those writes.
		v = withWritesSoFar(v)
		if v.nonEmpty {
			return constant(true)
		}
		likelyTrue := e.truthOf(v.standIn).holdsForStandIns()
		return e.simplify(newCondition(v, "truth", likelyTrue))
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
		if entry.mayBeMissing {
			likelyExists := !isMissing(entry.standIn)
			return e.simplify(newCondition(withWritesSoFar(entry), "exists", likelyExists))
		}
	}
	return constant(true)
}

// hasEntries returns the condition under which a map is not empty. Its length does not tell, since an
// entry may exist only under an unknown condition.
func (e *Evaluator) hasEntries(m map[string]any) condition {
	if e.isFilledLazyMap(m) { // the chart creates it on first use, and has certainly put something in
		return constant(true)
	}
	for key, entry := range m {
		isRealKey := key != unknownEntriesKey // that one stands for any further entries, of which there may be none
		if isRealKey && e.existenceOf(entry).isConstant(true) {
			return constant(true)
		}
	}
	if len(m) == 0 {
		return constant(false)
	}
	unknownKeys := e.summarize(e.keysOnly(m)) // the answer does not depend on the values
	likelyKeys, _ := asMap(unknownKeys.standIn)
	return e.simplify(newCondition(unknownKeys, "entries", len(likelyKeys) > 0))
}

// conditionOfChoice combines the conditions that question gives for the two sides of a choice.
func (e *Evaluator) conditionOfChoice(v *choice, question func(any) condition) condition {
	then, otherwise := bothSides(e, v, question)
	return e.simplify(ifElse(v.when, then, otherwise))
}

// conditionValue converts a condition to a template value: true, false, or a choice of both.
func (e *Evaluator) conditionValue(c condition) any { return e.choose(c, true, false) }
