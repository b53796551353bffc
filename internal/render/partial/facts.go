package partial

// simplify returns a constant if the conditions of the enclosing branches decide c. Here the inner
// condition is false, even if .on and .more are unknown:
//
//	{{ if and .on .more }}{{ if not .on }}never{{ end }}{{ end }}
//
// While a branch is evaluated, e.facts has the value of its condition, and of the operands of a true `and`.
func (e *Evaluator) simplify(c condition) condition { return e.simplifyAt(c, 0) }

// maxConjunction limits how deep nested `and`s are searched. The two operands of one are its conjuncts.
const maxConjunction = 4

func (e *Evaluator) simplifyAt(c condition, depth int) condition {
	if c.isKnown() || len(e.facts) == 0 {
		return c
	}
	// c.id and c.conjuncts describe the expression without its `not`, which is applied last.
	withNegation := func(value bool) condition {
		if c.negated {
			return constant(!value)
		}
		return constant(value)
	}
	if value, ok := e.facts[c.id]; ok {
		return withNegation(value)
	}
	if c.conjuncts == nil || depth == maxConjunction {
		return c
	}
	a, b := e.simplifyAt(c.conjuncts[0], depth+1), e.simplifyAt(c.conjuncts[1], depth+1)
	switch {
	case a.isConstant(false), b.isConstant(false):
		return withNegation(false)
	case a.isConstant(true) && b.isConstant(true):
		return withNegation(true)
	}
	return c
}

// addFacts assumes that a condition holds. It returns the number of earlier facts, for removeFacts.
func (e *Evaluator) addFacts(c condition) (earlier int) {
	earlier = len(e.factIDs)
	e.addFactsAt(c, 0)
	return earlier
}

func (e *Evaluator) addFactsAt(c condition, depth int) {
	if _, settled := e.facts[c.id]; settled {
		return
	}
	e.facts[c.id] = !c.negated
	e.factIDs = append(e.factIDs, c.id)
	// `and a b` proves both operands, while `not (and a b)` proves nothing about either.
	if !c.negated && depth < maxConjunction {
		for _, part := range c.conjuncts {
			e.addFactsAt(part, depth+1)
		}
	}
}

func (e *Evaluator) removeFacts(earlier int) {
	for _, id := range e.factIDs[earlier:] {
		delete(e.facts, id)
	}
	e.factIDs = e.factIDs[:earlier]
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
