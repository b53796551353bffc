package partial

import "text/template"

// truthOf returns the condition under which a template's `if` takes a value as true. It is a constant
// for a known value. For an unknown one, such as an encrypted flag, it is an open question whose likely
// answer is that for the value's stand-in.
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
		if withWritesSoFar(v).nonEmpty {
			return constant(true)
		}
		likelyTrue := e.truthOf(v.standIn).holdsForStandIns()
		return e.simplify(newCondition(withWritesSoFar(v), "truth", likelyTrue))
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
			return e.simplify(newCondition(withWritesSoFar(entry), "exists", !isMissing(entry.standIn)))
		}
	}
	return constant(true)
}

// hasEntries returns the condition under which a map is not empty. Its length does not tell, since an
// entry may exist only under an unknown condition.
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

// conditionOfChoice combines the conditions that question gives for the two sides of a choice.
func (e *Evaluator) conditionOfChoice(v *choice, question func(any) condition) condition {
	then, otherwise := bothSides(e, v, question)
	return e.simplify(ifElse(v.when, then, otherwise))
}

// conditionValue converts a condition to a template value: true, false, or a choice of both.
func (e *Evaluator) conditionValue(c condition) any { return e.choose(c, true, false) }
