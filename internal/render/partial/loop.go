package partial

import (
	"maps"
	"reflect"
	"slices"
	"strconv"
	"text/template/parse"
)

// loop is the state of a `range`. `break` and `continue` assign to it like to variables,
// so that they can depend on an unknown value.
type loop struct {
	node             *parse.RangeNode
	stopped, skipped *variable
	// bound are the variables of the key and the element.
	bound []*variable
}

func (e *Evaluator) rangeNode(dot any, n *parse.RangeNode) error {
	defer e.popVariables(len(e.variables))
	collection, err := e.pipeline(dot, n.Pipe)
	if err != nil {
		return err
	}
	l := &loop{node: n, stopped: &variable{value: false, born: e.tick()}, skipped: &variable{value: false, born: e.tick()}}
	for _, declared := range n.Pipe.Decl {
		v, _ := e.variable(declared.Ident[0]) // the pipeline has just set it
		l.bound = append(l.bound, v)
	}
	if n.ElseList != nil {
		if _, err := e.fork(e.truth(collection), nil, e.body(dot, n.ElseList)); err != nil {
			return err
		}
	}
	outer := e.loop
	e.loop, e.loopDepth = l, e.loopDepth+1
	defer func() { e.loop, e.loopDepth = outer, e.loopDepth-1 }()
	return e.iterate(l, collection)
}

func (e *Evaluator) iterate(l *loop, collection any) error {
	collection = e.resolve(collection)
	if m, ok := asMap(collection); ok {
		return e.iterateMap(l, m)
	}
	switch c := collection.(type) {
	case nil:
		return nil
	case *choice:
		_, err := e.each(c, func(v any) (any, error) { return nil, e.iterate(l, v) })
		return err
	case *unknown, Text:
		return e.iterateUnknown(l, e.blur(c))
	}
	keys, elements, ok := e.elementsOf(collection)
	if !ok {
		return e.errorf("range can't iterate over a %T", collection)
	}
	for i := range keys {
		if err := e.iteration(l, constant(true), keys[i], elements[i]); err != nil {
			return err
		}
	}
	return nil
}

// elementsOf lists what `range` visits in a known collection.
func (e *Evaluator) elementsOf(collection any) (keys, elements []any, ok bool) {
	switch v := reflect.ValueOf(collection); {
	case v.Kind() == reflect.Slice || v.Kind() == reflect.Array:
		for i := range v.Len() {
			keys, elements = append(keys, i), append(elements, v.Index(i).Interface())
		}
	case v.Kind() == reflect.Map && v.Type().Key().Kind() == reflect.String:
		byName := map[string]any{}
		for key, element := range v.Seq2() {
			byName[key.String()] = element.Interface()
		}
		for _, name := range slices.Sorted(maps.Keys(byName)) {
			keys, elements = append(keys, name), append(elements, byName[name])
		}
	case v.CanInt():
		for element := range v.Seq() {
			e.budget.Step()
			keys, elements = append(keys, element.Interface()), append(elements, element.Interface())
		}
	default:
		return nil, nil, false
	}
	return keys, elements, true
}

func (e *Evaluator) iterateMap(l *loop, m map[string]any) error {
	entries := maps.Clone(m)
	rest, isOpen := entries[restKey]
	delete(entries, restKey)
	// Further entries may come before, between and after the known ones.
	var further *unknown
	effect := changesNothing
	if isOpen {
		further = e.blur(rest)
		effect = e.furtherIterations(l, further)
	}
	keys := slices.Sorted(maps.Keys(entries))
	for i, key := range keys {
		if err := e.iteration(l, e.exists(entries[key]), key, e.orElse(entries[key], nil)); err != nil {
			return err
		}
		isLast := i == len(keys)-1
		if effect == readsState || effect == changesState && isLast {
			e.furtherIterations(l, further)
		}
	}
	return nil
}

func keyOf(collection *unknown, at string) *unknown {
	key := derive(collection, "key", at)
	key.shape = scalarShape
	return key
}

func elementOf(collection *unknown, at string) *unknown {
	return part(collection, collection.contents.elements(), "element", at)
}

func (e *Evaluator) iterateUnknown(l *loop, u *unknown) error {
	keys, elements, _ := e.elementsOf(u.standIn) // other stand-ins have no elements
	for i := range keys {
		at := strconv.Itoa(i) + " at depth " + strconv.Itoa(e.loopDepth)
		key, element := keyOf(u, at), elementOf(u, at)
		key.standIn, element.standIn = keys[i], elements[i]
		if err := e.iteration(l, ask(u, "reaches "+at, true), key, element); err != nil {
			return err
		}
	}
	e.furtherIterations(l, u)
	return nil
}

func (e *Evaluator) iteration(l *loop, when condition, key, element any) error {
	_, err := e.fork(and(when, e.truth(l.stopped.value).not()), e.loopBody(l, key, element), nil)
	return err
}

func (e *Evaluator) loopBody(l *loop, key, element any) func() (any, error) {
	return func() (any, error) {
		e.budget.Step()
		defer e.popVariables(len(e.variables))
		for i, v := range l.bound {
			value := element
			if i+1 < len(l.bound) {
				value = key
			}
			if l.node.Pipe.IsAssign {
				e.assign(v, value)
			} else {
				e.declare(v.name, value)
			}
		}
		l.skipped = &variable{value: false, born: e.tick()}
		return nil, e.list(element, l.node.List)
	}
}
