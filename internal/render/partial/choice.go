package partial

import "slices"

// maxChoices bounds the alternatives that one value keeps apart.
const maxChoices = 4

// choose returns the value that is then if c holds, and otherwise if not.
func (e *Evaluator) choose(c condition, then, otherwise any) any {
	switch c = e.decide(c); {
	case c.is(true):
		return then
	case c.is(false):
		return otherwise
	}
	then, otherwise = e.resolveIf(c, then), e.resolveIf(c.not(), otherwise)
	if same(then, otherwise) {
		return then
	}
	out := &choice{c, then, otherwise, alternatives(then) + alternatives(otherwise)}
	// Nested branches that keep an old value would otherwise repeat it at every level.
	if out.size <= maxChoices && !repeats(out) {
		return out
	}
	cases := e.addCases(nil, constant(true), out)
	if len(cases) > maxChoices {
		cases = e.fuse(cases)
	}
	return chainOf(cases)
}

func repeats(c *choice) bool {
	var seen []any
	for queue := []any{c}; len(queue) > 0; queue = queue[1:] {
		if inner, ok := queue[0].(*choice); ok {
			queue = append(queue, inner.then, inner.otherwise)
		} else if slices.ContainsFunc(seen, func(v any) bool { return same(v, queue[0]) }) {
			return true
		} else {
			seen = append(seen, queue[0])
		}
	}
	return false
}

// chainOf takes the last alternative if no other one applies.
func chainOf(cases []alternative) any {
	value := cases[len(cases)-1].value
	for _, one := range slices.Backward(cases[:len(cases)-1]) {
		value = &choice{one.when, one.value, value, 1 + alternatives(value)}
	}
	return value
}

// maxMapChoices bounds the maps that one value keeps apart.
const maxMapChoices = 16

// fuse makes one unknown value of the alternatives. Maps stay apart if there are few, so that
// their entries stay known.
func (e *Evaluator) fuse(cases []alternative) (fused []alternative) {
	var dicts, others []alternative
	for _, one := range cases {
		_, isMap := asMap(one.value)
		switch {
		case isMap:
			dicts = append(dicts, one)
		case isMissing(one.value):
			fused = append(fused, one)
		default:
			others = append(others, one)
		}
	}
	if len(dicts) > maxMapChoices {
		dicts, others = nil, append(others, dicts...)
	}
	switch {
	case len(others) == 1:
		fused = append(fused, others...)
	case len(others) > 1:
		fused = append(fused, alternative{anyOf(others), e.blur(chainOf(others))})
	}
	return append(fused, dicts...)
}

func anyOf(cases []alternative) condition {
	when := constant(false)
	for _, one := range cases {
		when = or(when, one.when)
	}
	return when
}

// alternative is a value with the condition under which a choice has it.
type alternative struct {
	when  condition
	value any
}

// addCases adds the distinct alternatives of a value.
func (e *Evaluator) addCases(cases []alternative, when condition, v any) []alternative {
	if when.is(false) {
		return cases
	}
	if c, ok := v.(*choice); ok {
		return e.addCases(e.addCases(cases, and(when, c.when), c.then), and(when, c.when.not()), c.otherwise)
	}
	for i := range cases {
		if same(cases[i].value, v) {
			cases[i].when = or(cases[i].when, when)
			return cases
		}
	}
	return append(cases, alternative{when, v})
}

func (e *Evaluator) resolveIf(c condition, v any) any {
	if _, ok := v.(*choice); ok {
		defer e.forget(e.suppose(c, 0))
		return e.resolve(v)
	}
	return v
}

func alternatives(v any) int {
	if c, ok := v.(*choice); ok {
		return c.size
	}
	return 1
}

// bothSides reads each side of a choice as if it were the real one. What was assigned to a map
// through the choice holds only under that condition.
func bothSides[T any](e *Evaluator, v *choice, read func(any) T) (then, otherwise T) {
	facts := e.suppose(v.when, 0)
	then = read(v.then)
	e.forget(facts)
	facts = e.suppose(v.when.not(), 0)
	otherwise = read(v.otherwise)
	e.forget(facts)
	return then, otherwise
}
