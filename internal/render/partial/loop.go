package partial

import (
	"maps"
	"reflect"
	"slices"
	"strconv"
	"text/template/parse"
)

// loop is the state of a template's `range`, whose collection may be unknown. `break` sets stopped and
// skipsRest, and `continue` sets skipsRest. Both are variables, so that they can depend on an unknown
// condition.
type loop struct {
	node               *parse.RangeNode
	stopped, skipsRest *variable
	loopVariables      []*variable
}

// evalRange evaluates a `range`. The body runs once for each element that is visible. If there may be
// others, as in an encrypted list, evalUnknownIterations covers any number of those.
func (e *Evaluator) evalRange(dot any, n *parse.RangeNode) error {
	defer e.popVariables(len(e.variables))
	collection, err := e.evalPipeline(dot, n.Pipe)
	if err != nil {
		return err
	}
	l := &loop{node: n, stopped: e.newFlag(), skipsRest: e.newFlag()}
	for _, declared := range n.Pipe.Decl {
		v, _ := e.findVariable(declared.Ident[0]) // the pipeline has just set it
		l.loopVariables = append(l.loopVariables, v)
	}
	if n.ElseList != nil { // {{ else }} runs if the collection is empty, which may be unknown too.
		if _, err := e.evalIfElse(e.truthOf(collection), nil, e.bodyFunc(dot, n.ElseList)); err != nil {
			return err
		}
	}
	outer := e.loop
	e.loop = l
	e.loopDepth++
	defer func() {
		e.loop = outer
		e.loopDepth--
	}()
	return e.iterate(l, collection)
}

func (e *Evaluator) newFlag() *variable {
	return &variable{value: false, createdAt: e.nextTimestamp()}
}

// iterate runs the loop body for a collection. For a choice between two collections, it covers both.
func (e *Evaluator) iterate(l *loop, collection any) error {
	collection = e.narrowToBranch(collection)
	if m, ok := asMap(collection); ok {
		return e.iterateMap(l, m)
	}
	switch c := collection.(type) {
	case nil:
		return nil
	case *choice:
		_, err := e.evalEachAlternative(c, func(v any) (any, error) { return nil, e.iterate(l, v) })
		return err
	case *unknown, Text:
		return e.iterateUnknown(l, e.toUnknown(c))
	}
	keys, elements, ok := e.elementsOf(collection)
	if !ok {
		return e.errorf("range can't iterate over a %T", collection)
	}
	for i := range keys {
		if err := e.evalIteration(l, constant(true), keys[i], elements[i]); err != nil {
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

// iterateMap visits the entries in the order of their keys. Values that cannot be read may add keys (?)
// anywhere among the known ones (a, b). Where they are evaluated depends on what the body does with
// variables and maps from outside the loop:
//
//	changesNothing   ? a b       the order does not matter
//	changesState     ? a b ?     an unknown entry may be the last to assign
//	readsState       ? a ? b ?   each iteration may see what the one before it assigned
func (e *Evaluator) iterateMap(l *loop, m map[string]any) error {
	entries := maps.Clone(m)
	otherEntries, hasUnknownEntries := entries[unknownEntriesKey]
	delete(entries, unknownEntriesKey)

	var unknownEntries *unknown
	effect := changesNothing
	if hasUnknownEntries {
		unknownEntries = e.toUnknown(otherEntries)
		effect = e.evalUnknownIterations(l, unknownEntries)
	}
	keys := slices.Sorted(maps.Keys(entries))
	for i, key := range keys {
		if err := e.evalIteration(l, e.existenceOf(entries[key]), key, e.entryOrDefault(entries[key], nil)); err != nil {
			return err
		}
		isLast := i == len(keys)-1
		if effect == readsState || effect == changesState && isLast {
			e.evalUnknownIterations(l, unknownEntries)
		}
	}
	return nil
}

// unknownKey returns the key of one iteration. iterationID keeps it distinct from those of the others.
func unknownKey(collection *unknown, iterationID string) *unknown {
	key := deriveUnknown(collection, "key", iterationID)
	key.shape = scalarShape
	return key
}

func unknownElement(collection *unknown, iterationID string) *unknown {
	return derivePart(collection, collection.aliases.elements(), "element", iterationID)
}

// iterateUnknown visits the elements of u's stand-in (its probable value), each under the condition that
// the real collection is that long, and then any number of further ones.
func (e *Evaluator) iterateUnknown(l *loop, u *unknown) error {
	keys, elements, _ := e.elementsOf(u.standIn) // none, unless `range` accepts the stand-in
	for i := range keys {
		iterationID := strconv.Itoa(i) + " at depth " + strconv.Itoa(e.loopDepth)
		key, element := unknownKey(u, iterationID), unknownElement(u, iterationID)
		key.standIn, element.standIn = keys[i], elements[i]
		if err := e.evalIteration(l, newCondition(u, "reaches "+iterationID, likelyToHold), key, element); err != nil {
			return err
		}
	}
	e.evalUnknownIterations(l, u)
	return nil
}

// evalIteration runs the loop body once, under the condition that when holds and no `break` has run.
func (e *Evaluator) evalIteration(l *loop, when condition, key, element any) error {
	_, err := e.evalIfElse(and(when, e.truthOf(l.stopped.value).not()), e.loopBody(l, key, element), nil)
	return err
}

func (e *Evaluator) loopBody(l *loop, key, element any) func() (any, error) {
	return func() (any, error) {
		e.budget.Step()
		defer e.popVariables(len(e.variables))
		for i, v := range l.loopVariables {
			value := element
			if i+1 < len(l.loopVariables) { // It is the variable of the key.
				value = key
			}
			if l.node.Pipe.IsAssign {
				e.assign(v, value)
			} else {
				e.declare(v.name, value)
			}
		}
		l.skipsRest = e.newFlag()
		return nil, e.evalList(element, l.node.List)
	}
}
