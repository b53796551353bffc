package partial

import "slices"

// maxChoices limits the alternatives of one value. More are collapsed into one unknown value.
const maxChoices = 4

// choose is the conditional expression `c ? then : otherwise` for a template with unknown inputs. If c
// is unknown, it returns a *choice, which keeps both values.
//
// Choices nest, and would double with each `if`. So equal values are merged, and too many alternatives
// become one unknown value:
//
//	a ? (b ? "new" : "old") : "old"   becomes   (a and b) ? "new" : "old"
func (e *Evaluator) choose(c condition, then, otherwise any) any {
	c = e.simplify(c) // An enclosing `if` may already decide it.
	switch {
	case c.isConstant(true):
		return then
	case c.isConstant(false):
		return otherwise
	}
	then, otherwise = e.narrowAssuming(c, then), e.narrowAssuming(c.not(), otherwise)
	if same(then, otherwise) {
		return then
	}
	out := &choice{when: c, then: then, otherwise: otherwise, size: countAlternatives(then) + countAlternatives(otherwise)}
	if out.size <= maxChoices && !hasDuplicates(out) {
		return out
	}
	cases := e.appendAlternatives(nil, constant(true), out)
	if len(cases) > maxChoices {
		cases = e.collapseAlternatives(cases)
	}
	return buildChoice(cases)
}

func hasDuplicates(c *choice) bool {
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

// buildChoice nests alternatives like an if-else chain. The last one is the final else.
func buildChoice(cases []alternative) any {
	value := cases[len(cases)-1].value
	for _, one := range slices.Backward(cases[:len(cases)-1]) {
		value = &choice{when: one.when, then: one.value, otherwise: value, size: 1 + countAlternatives(value)}
	}
	return value
}

const maxMapChoices = 16

// collapseAlternatives merges alternatives into one unknown value. Two sorts stay separate: up to
// maxMapChoices maps, so that their entries stay known, and the marker for a key that a map lacks, so that
// it stays known when the key exists.
func (e *Evaluator) collapseAlternatives(cases []alternative) (collapsed []alternative) {
	var dicts, others []alternative
	for _, one := range cases {
		_, isMap := asMap(one.value)
		switch {
		case isMap:
			dicts = append(dicts, one)
		case isMissing(one.value):
			collapsed = append(collapsed, one)
		default:
			others = append(others, one)
		}
	}
	if len(dicts) > maxMapChoices {
		dicts, others = nil, append(others, dicts...)
	}
	switch {
	case len(others) == 1:
		collapsed = append(collapsed, others...)
	case len(others) > 1:
		collapsed = append(collapsed, alternative{anyCondition(others), e.toUnknown(buildChoice(others))})
	}
	return append(collapsed, dicts...)
}

func anyCondition(cases []alternative) condition {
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

// appendAlternatives flattens v into cases, and merges equal values.
func (e *Evaluator) appendAlternatives(cases []alternative, when condition, v any) []alternative {
	if when.isConstant(false) {
		return cases
	}
	if c, ok := v.(*choice); ok {
		cases = e.appendAlternatives(cases, and(when, c.when), c.then)
		return e.appendAlternatives(cases, and(when, c.when.not()), c.otherwise)
	}
	for i := range cases {
		if same(cases[i].value, v) {
			cases[i].when = or(cases[i].when, when)
			return cases
		}
	}
	return append(cases, alternative{when, v})
}

// narrowAssuming drops the alternatives of v that cannot occur if c holds.
func (e *Evaluator) narrowAssuming(c condition, v any) any {
	if _, isChoice := v.(*choice); !isChoice {
		return v
	}
	assumed := e.addFacts(c)
	defer e.removeFacts(assumed)
	return e.narrowToBranch(v)
}

func countAlternatives(v any) int {
	if c, ok := v.(*choice); ok {
		return c.size
	}
	return 1
}

// bothSides calls read for each side of a choice, while assuming the condition that leads to that side.
// A template may have set a key of `c ? a : b`. The map a then has that key only if c holds.
func bothSides[T any](e *Evaluator, v *choice, read func(any) T) (then, otherwise T) {
	assumed := e.addFacts(v.when)
	then = read(v.then)
	e.removeFacts(assumed)

	assumed = e.addFacts(v.when.not())
	otherwise = read(v.otherwise)
	e.removeFacts(assumed)
	return then, otherwise
}
