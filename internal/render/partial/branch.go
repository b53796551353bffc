package partial

import "slices"

// evalIfElse evaluates the body that a template's condition selects. Either body may be nil. If the
// condition is unknown, for example because .on is encrypted, both are evaluated from the same state:
//
//	{{ $size := "small" }}
//	{{ if .on }}{{ $size = "large" }}a{{ else }}b{{ end }}
//
// The output then has both a and b, each marked with its condition, and $size is the choice
// `.on ? "large" : "small"`. The likely side is the one that the stand-in for .on selects.
//
// A side that fails is ruled out: if it were the real one, Helm would apply nothing.
func (e *Evaluator) evalIfElse(c condition, then, otherwise func() (any, error)) (any, error) {
	switch c = e.simplify(c); {
	case c.isConstant(true) && then != nil:
		return then()
	case c.isConstant(false) && otherwise != nil:
		return otherwise()
	case c.isKnown():
		return nil, nil
	}
	thenBranch, elseBranch := e.evalBranch(c, then), e.evalBranch(c.not(), otherwise)
	defer e.releaseBuffer(thenBranch.output)
	defer e.releaseBuffer(elseBranch.output)
	likely, unlikely := thenBranch, elseBranch
	if !c.holdsForStandIns() {
		likely, unlikely = elseBranch, thenBranch
	}
	switch {
	case likely.err != nil && unlikely.err != nil:
		return nil, likely.err
	case likely.err != nil:
		return e.commitBranch(unlikely), nil //nolint:nilerr // a render that fails applies nothing
	case unlikely.err != nil:
		return e.commitBranch(likely), nil //nolint:nilerr // as above
	}
	e.emitBranch(thenBranch, thenBranch != likely)
	e.emitBranch(elseBranch, elseBranch != likely)
	e.joinBranches(thenBranch, elseBranch)
	return e.choose(c, thenBranch.value, elseBranch.value), nil
}

// branch is the evaluation of one side of an unknown condition.
type branch struct {
	when condition
	// startedAt is a time of Evaluator.clock. Writes to values that are created later need no undo.
	startedAt        int
	writes           []*write
	writesByLocation map[location]*write

	value  any
	output Text
	err    error
}

// evalBranch evaluates a body as if a condition held, and then undoes its assignments.
func (e *Evaluator) evalBranch(when condition, body func() (any, error)) *branch {
	e.budget.Step()
	b := &branch{when: when, startedAt: e.nextTimestamp()}
	outerOutput := e.output
	facts := e.addFacts(when)
	e.branches = append(e.branches, b)
	e.output = e.newBuffer()
	if body != nil {
		b.value, b.err = body()
	}
	e.branches = e.branches[:len(e.branches)-1]
	b.output = e.output
	e.output = outerOutput

	e.undoWrites(b)
	e.removeFacts(facts)
	return b
}

// commitBranch applies the output and the assignments of a branch as if it were certain.
func (e *Evaluator) commitBranch(b *branch) any {
	e.emitBranch(b, false)
	for _, w := range b.writes {
		e.writeToLocation(w, w.after)
	}
	return b.value
}

// joinBranches applies the assignments of both sides of a decision.
func (e *Evaluator) joinBranches(a, b *branch) {
	writes := slices.Clone(a.writes)
	for _, w := range b.writes {
		if a.writesByLocation[w.location] == nil {
			writes = append(writes, w)
		}
	}
	// Read all values before writing any, since a missing entry falls back to its map's unknown entries.
	values := make([]any, len(writes))
	for i, w := range writes {
		values[i] = e.choose(a.when, e.valueAfter(a, w), e.valueAfter(b, w))
	}
	for i, w := range writes {
		e.writeToLocation(w, values[i])
	}
}

func (e *Evaluator) valueAfter(b *branch, w *write) any {
	if branchWrite := b.writesByLocation[w.location]; branchWrite != nil {
		return branchWrite.after
	}
	return e.currentValue(w)
}

// emitBranch appends the output of a branch between markers. notTaken keeps it out of the rendered text.
func (e *Evaluator) emitBranch(b *branch, notTaken bool) {
	if len(b.output) == 0 {
		return
	}
	const bytesPerPiece = 16
	e.budget.Allocate(bytesPerPiece * len(b.output))
	e.output = append(e.output, piece{kind: branchStart, id: b.when.key(), causes: b.when.causes, notTaken: notTaken})
	e.output = append(append(e.output, b.output...), piece{kind: branchEnd})
}

// evalEachAlternative applies an operation to every alternative of a value.
func (e *Evaluator) evalEachAlternative(v *choice, operation func(any) (any, error)) (any, error) {
	return e.evalIfElse(v.when, func() (any, error) { return operation(v.then) }, func() (any, error) { return operation(v.otherwise) })
}

// inUntakenBranch reports whether an enclosing branch is one that the stand-ins do not take. Only
// conditions that depend on nothing but the given sorts of unknown input count.
func (e *Evaluator) inUntakenBranch(sources Source) bool {
	otherSources := ^sources
	return slices.ContainsFunc(e.branches, func(b *branch) bool {
		return !b.when.holdsForStandIns() && !b.when.causes.Has(otherSources)
	})
}

const anySource = ^Source(0)
