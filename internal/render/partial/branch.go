package partial

import (
	"reflect"
	"slices"
)

// This file evaluates both sides of a template branch whose condition is unknown. Each side's
// assignments are recorded and undone, and then joined into choices: "this if the condition holds,
// else that". Stand-ins, the concrete values used for unknown inputs, say which side is likely.

type variable struct {
	name      string
	value     any
	createdAt int
}

// location is what a template can assign to: a variable, or a map entry.
type location struct {
	variable *variable
	dict     uintptr
	key      string
}

// write is an assignment within a branch.
type write struct {
	location
	dict          map[string]any
	before, after any
	existed       bool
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

// allocation records when a map or list was created. It keeps the value alive, so that its address
// stays unique.
type allocation struct {
	value     any
	createdAt int
}

func address(m map[string]any) uintptr { return reflect.ValueOf(m).Pointer() }

func (e *Evaluator) nextTimestamp() int {
	e.clock++
	return e.clock
}

// trackNewMap records when a map was created.
func (e *Evaluator) trackNewMap(m map[string]any) map[string]any {
	if len(e.branches) > 0 {
		e.allocations[address(m)] = allocation{m, e.nextTimestamp()}
	}
	return m
}

// trackNewValue records when the maps and string slices in a fully known value were created.
func (e *Evaluator) trackNewValue(v any) any {
	if len(e.branches) == 0 {
		return v
	}
	switch v := v.(type) {
	case map[string]any:
		for _, entry := range e.trackNewMap(v) {
			e.trackNewValue(entry)
		}
	case []any:
		for _, item := range v {
			e.trackNewValue(item)
		}
	case []string:
		e.allocations[reflect.ValueOf(v).Pointer()] = allocation{v, e.nextTimestamp()}
	}
	return v
}

func (e *Evaluator) assign(v *variable, value any) {
	e.recordWrite(&write{location: location{variable: v}, before: v.value}, v.createdAt)
	v.value = value
}

func (e *Evaluator) setEntry(m map[string]any, key string, value any) {
	before, existed := m[key]
	if existed && same(before, value) {
		return
	}
	e.recordWrite(&write{location: location{dict: address(m), key: key}, dict: m, before: before, existed: existed}, e.allocations[address(m)].createdAt)
	if isMissing(value) && m[unknownEntriesKey] == nil {
		delete(m, key)
	} else {
		m[key] = value
	}
}

// recordWrite remembers the first write of the current branch to a location that is older than the branch.
func (e *Evaluator) recordWrite(w *write, createdAt int) {
	if len(e.branches) == 0 {
		return
	}
	b := e.branches[len(e.branches)-1]
	if createdAt > b.startedAt || b.writesByLocation[w.location] != nil {
		return
	}
	if b.writesByLocation == nil {
		b.writesByLocation = map[location]*write{}
	}
	b.writesByLocation[w.location] = w
	b.writes = append(b.writes, w)
}

func (e *Evaluator) currentValue(w *write) any {
	switch {
	case w.variable != nil:
		return w.variable.value
	case w.key == unknownEntriesKey && w.dict[unknownEntriesKey] == nil:
		return missing{}
	case w.key == unknownEntriesKey:
		return w.dict[unknownEntriesKey]
	}
	return e.mapEntry(w.dict, w.key)
}

func (e *Evaluator) writeToLocation(w *write, value any) {
	if w.variable != nil {
		e.assign(w.variable, value)
	} else {
		e.setEntry(w.dict, w.key, value)
	}
}

// evalBranch evaluates a body as if a condition held, and then undoes its assignments.
func (e *Evaluator) evalBranch(when condition, body func() (any, error)) *branch {
	e.budget.Step()
	b := &branch{when: when, startedAt: e.nextTimestamp()}
	outerOutput := e.output
	facts := e.addFacts(when)
	e.branches = append(e.branches, b)
	e.output = nil
	if body != nil {
		b.value, b.err = body()
	}
	e.branches = e.branches[:len(e.branches)-1]
	b.output = e.output
	e.output = outerOutput

	for _, w := range b.writes {
		w.after = e.currentValue(w)
	}
	for _, w := range b.writes {
		switch {
		case w.variable != nil:
			w.variable.value = w.before
		case w.existed:
			w.dict[w.key] = w.before
		default:
			delete(w.dict, w.key)
		}
	}
	e.removeFacts(facts)
	return b
}

// evalIfElse evaluates the body that a condition selects, or both if it is unknown. Either may be nil. A side
// that fails is ruled out: if it were the real one, Helm would apply nothing.
func (e *Evaluator) evalIfElse(c condition, then, otherwise func() (any, error)) (any, error) {
	switch c = e.simplify(c); {
	case c.isConstant(true) && then != nil:
		return then()
	case c.isConstant(false) && otherwise != nil:
		return otherwise()
	case c.predicate == nil:
		return nil, nil
	}
	thenBranch, elseBranch := e.evalBranch(c, then), e.evalBranch(c.not(), otherwise)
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

func (e *Evaluator) emitBranch(b *branch, notTaken bool) {
	if len(b.output) == 0 {
		return
	}
	e.budget.Allocate(16 * len(b.output))
	e.output = append(e.output, piece{kind: branchStart, id: b.when.key(), causes: b.when.causes, notTaken: notTaken})
	e.output = append(append(e.output, b.output...), piece{kind: branchEnd})
}

// evalEachSide applies an operation to every alternative of a value.
func (e *Evaluator) evalEachSide(v *choice, operation func(any) (any, error)) (any, error) {
	return e.evalIfElse(v.when, func() (any, error) { return operation(v.then) }, func() (any, error) { return operation(v.otherwise) })
}

// inUnlikelyBranch reports whether an enclosing branch is one that the stand-ins do not take. Only
// conditions whose causes are all among sources count.
func (e *Evaluator) inUnlikelyBranch(sources Source) bool {
	return slices.ContainsFunc(e.branches, func(b *branch) bool { return !b.when.holdsForStandIns() && !b.when.causes.Has(^sources) })
}

const anySource = ^Source(0)
