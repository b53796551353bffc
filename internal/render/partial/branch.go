package partial

import (
	"reflect"
	"slices"
)

// variable is a variable of a template.
type variable struct {
	name  string
	value any
	born  int
}

// place identifies what a template can assign to: a variable, or the entry of a map.
type place struct {
	variable *variable
	dict     uintptr
	key      string
}

// write is an assignment within a branch.
type write struct {
	place
	dict          map[string]any
	before, after any
	existed       bool
}

// branch is one side of a decision that cannot be made.
type branch struct {
	when condition
	// start tells the variables and maps that the branch made from those that it shares.
	start  int
	writes []*write
	places map[place]*write

	value  any
	output Text
	err    error
}

// birth keeps a map or list alive, so that no other one gets its address.
type birth struct {
	value any
	time  int
}

func address(m map[string]any) uintptr { return reflect.ValueOf(m).Pointer() }

func (e *Evaluator) tick() int {
	e.clock++
	return e.clock
}

// created notes a new map. What its own branch writes to it need not be undone.
func (e *Evaluator) created(m map[string]any) map[string]any {
	if len(e.branches) > 0 {
		e.births[address(m)] = birth{m, e.tick()}
	}
	return m
}

// createdWithin notes the maps and the lists of texts in a new value, which is known.
func (e *Evaluator) createdWithin(v any) any {
	if len(e.branches) == 0 {
		return v
	}
	switch v := v.(type) {
	case map[string]any:
		for _, entry := range e.created(v) {
			e.createdWithin(entry)
		}
	case []any:
		for _, item := range v {
			e.createdWithin(item)
		}
	case []string:
		e.births[reflect.ValueOf(v).Pointer()] = birth{v, e.tick()}
	}
	return v
}

func (e *Evaluator) assign(v *variable, value any) {
	e.record(&write{place: place{variable: v}, before: v.value}, v.born)
	v.value = value
}

func (e *Evaluator) store(m map[string]any, key string, value any) {
	before, existed := m[key]
	if existed && same(before, value) {
		return
	}
	e.record(&write{place: place{dict: address(m), key: key}, dict: m, before: before, existed: existed}, e.births[address(m)].time)
	if isMissing(value) && m[restKey] == nil {
		delete(m, key)
	} else {
		m[key] = value
	}
}

func (e *Evaluator) record(w *write, born int) {
	if len(e.branches) == 0 {
		return
	}
	b := e.branches[len(e.branches)-1]
	if born > b.start || b.places[w.place] != nil {
		return
	}
	if b.places == nil {
		b.places = map[place]*write{}
	}
	b.places[w.place], b.writes = w, append(b.writes, w)
}

func (e *Evaluator) read(w *write) any {
	switch {
	case w.variable != nil:
		return w.variable.value
	case w.key == restKey && w.dict[restKey] == nil:
		return missing{}
	case w.key == restKey:
		return w.dict[restKey]
	}
	return e.entry(w.dict, w.key)
}

func (e *Evaluator) rewrite(w *write, value any) {
	if w.variable != nil {
		e.assign(w.variable, value)
	} else {
		e.store(w.dict, w.key, value)
	}
}

// explore evaluates a body as if a condition held, and then undoes its assignments.
func (e *Evaluator) explore(when condition, body func() (any, error)) *branch {
	e.budget.Step()
	b := &branch{when: when, start: e.tick()}
	output, facts := e.output, e.suppose(when, 0)
	e.branches, e.output = append(e.branches, b), nil
	if body != nil {
		b.value, b.err = body()
	}
	e.branches, b.output, e.output = e.branches[:len(e.branches)-1], e.output, output
	for _, w := range b.writes {
		w.after = e.read(w)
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
	e.forget(facts)
	return b
}

// fork evaluates the body that a condition selects, or both. Either may be nil.
//
// A side that fails is ruled out: if it were the real one, Helm would apply nothing.
func (e *Evaluator) fork(c condition, then, otherwise func() (any, error)) (any, error) {
	switch c = e.decide(c); {
	case c.is(true) && then != nil:
		return then()
	case c.is(false) && otherwise != nil:
		return otherwise()
	case c.test == nil:
		return nil, nil
	}
	a, b := e.explore(c, then), e.explore(c.not(), otherwise)
	likely, unlikely := a, b
	if !c.likely() {
		likely, unlikely = b, a
	}
	switch {
	case likely.err != nil && unlikely.err != nil:
		return nil, likely.err
	case likely.err != nil:
		return e.commit(unlikely), nil //nolint:nilerr // a render that fails applies nothing
	case unlikely.err != nil:
		return e.commit(likely), nil //nolint:nilerr // as above
	}
	e.emitBranch(a, a != likely)
	e.emitBranch(b, b != likely)
	e.join(a, b)
	return e.choose(c, a.value, b.value), nil
}

func (e *Evaluator) commit(b *branch) any {
	e.emitBranch(b, false)
	for _, w := range b.writes {
		e.rewrite(w, w.after)
	}
	return b.value
}

// join applies the assignments of both sides of a decision.
func (e *Evaluator) join(a, b *branch) {
	writes := slices.Clone(a.writes)
	for _, w := range b.writes {
		if a.places[w.place] == nil {
			writes = append(writes, w)
		}
	}
	// All are read before any is written, since an entry falls back to the rest of its map.
	values := make([]any, len(writes))
	for i, w := range writes {
		values[i] = e.choose(a.when, e.after(a, w), e.after(b, w))
	}
	for i, w := range writes {
		e.rewrite(w, values[i])
	}
}

func (e *Evaluator) after(b *branch, w *write) any {
	if own := b.places[w.place]; own != nil {
		return own.after
	}
	return e.read(w)
}

func (e *Evaluator) emitBranch(b *branch, absent bool) {
	if len(b.output) == 0 {
		return
	}
	e.budget.Allocate(16 * len(b.output))
	e.output = append(e.output, piece{kind: opening, id: b.when.key(), causes: b.when.causes, absent: absent})
	e.output = append(append(e.output, b.output...), piece{kind: closing})
}

// each applies an operation to every alternative of a value.
func (e *Evaluator) each(v *choice, operation func(any) (any, error)) (any, error) {
	return e.fork(v.when, func() (any, error) { return operation(v.then) }, func() (any, error) { return operation(v.otherwise) })
}

// unlikely reports whether the stand-ins lead elsewhere, by a decision that has no other
// sources than the given ones.
func (e *Evaluator) unlikely(sources Source) bool {
	return slices.ContainsFunc(e.branches, func(b *branch) bool { return !b.when.likely() && !b.when.causes.Has(^sources) })
}

const anySource = ^Source(0)
