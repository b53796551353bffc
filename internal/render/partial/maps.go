package partial

import (
	"maps"
	"math"
	"reflect"
	"slices"
)

// mapFunction models Sprig's map functions for values that may be unknown, or a choice of two values. A
// map holds any entries whose keys are unknown under unknownEntriesKey.
func (e *Evaluator) mapFunction(name string, args []any) (result any, handled bool, err error) {
	n := len(args)
	switch {
	case name == "dict":
		result, err = e.dict(args)
	case name == "deepCopy" && n == 1:
		result = e.deepCopy(args[0])
	case name == "index" && n > 0:
		result, err = e.index(args[0], args[1:])
	case name == "set" && n == 3:
		result, err = e.set(args[0], args[1], args[2])
	case name == "unset" && n == 2:
		result, err = e.set(args[0], args[1], missing{})
	case (name == "merge" || name == "mergeOverwrite") && n > 0:
		result, err = e.mergeAll(name, args)
	case name == "dig" && n > 2 && allStrings(args[:n-2]):
		result = args[n-1]
		for _, key := range args[:n-2] {
			result = e.entryOf(result, key.(string))
		}
		result = e.entryOrDefault(result, args[n-2])
	case name == "get" && n == 2 && allStrings(args[1:]):
		result = e.entryOrDefault(e.entryOf(args[0], args[1].(string)), "")
	case name == "hasKey" && n == 2 && allStrings(args[1:]):
		result = e.conditionValue(e.existenceOf(e.entryOf(args[0], args[1].(string))))
	case (name == "pick" || name == "omit") && n > 0 && allStrings(args[1:]):
		return e.pickOrOmit(name, args[0], args[1:])
	case name == "keys" || name == "len":
		return e.keyFunction(name, args)
	case name == "values" && n == 1 && e.hasKnownKeys(args[0]):
		result, err = e.call(name, args)
	case name == "pluck" && n > 0 && allStrings(args[:1]) && e.hasKnownKeys(args[1:]...):
		result, err = e.call(name, args)
	default:
		return nil, false, nil
	}
	return result, true, err
}

// hasKnownKeys reports whether all values are maps whose set of keys is known.
func (e *Evaluator) hasKnownKeys(values ...any) bool {
	for _, v := range values {
		m, isMap := asMap(v)
		if !isMap || m[unknownEntriesKey] != nil {
			return false
		}
		for _, entry := range m {
			if !e.existenceOf(entry).isConstant(true) {
				return false
			}
		}
	}
	return true
}

func allStrings(args []any) bool {
	return !slices.ContainsFunc(args, func(arg any) bool {
		_, isText := arg.(string)
		return !isText
	})
}

func (e *Evaluator) dict(args []any) (any, error) {
	for i := 0; i < len(args); i += 2 {
		if !e.isFullyKnown(args[i]) {
			return e.applyByClass("dict", args)
		}
	}
	return e.call("dict", args)
}

func (e *Evaluator) index(v any, keys []any) (any, error) {
	if len(keys) == 0 {
		return v, nil
	}
	v = e.narrowToBranch(v)
	name, named := keys[0].(string)
	_, isMap := asMap(v)
	var err error
	switch container := v.(type) {
	case *choice:
		return e.evalEachSide(container, func(side any) (any, error) { return e.index(side, keys) })
	case *unknown:
		isMap = true
	}
	switch {
	case isMap && named:
		v = e.entryOrDefault(e.entryOf(v, name), nil)
	case isSymbolic(v) || isSymbolic(keys[0]):
		v, err = e.indexUnknown(v, keys[0])
	default:
		v, err = e.call("index", []any{v, keys[0]})
	}
	if err != nil {
		return nil, err
	}
	return e.index(v, keys[1:])
}

// indexUnknown indexes with an unknown container or key. The entry for the key's stand-in (the concrete
// value used in its place) stays a separate alternative, so that it stays known.
func (e *Evaluator) indexUnknown(container, key any) (any, error) {
	other, err := e.applyByClass("index", []any{container, key})
	m, isMap := asMap(container)
	selector := e.summarize(key)
	name, named := selector.standIn.(string)
	if err != nil || !isMap || !named {
		return other, err
	}
	return e.choose(newCondition(selector, "is "+name, true), e.entryOrDefault(e.mapEntry(m, name), nil), other), nil
}

// set models `set`, and `unset` if value is missing{}. The map and the key may each be unknown.
func (e *Evaluator) set(target, key, value any) (any, error) {
	target = e.narrowToBranch(target)
	m, isMap := asMap(target)
	name, named := key.(string)
	switch t := target.(type) {
	case *choice:
		_, err := e.evalEachSide(t, func(side any) (any, error) { return e.set(side, key, value) })
		return target, err
	case *unknown:
		return e.setUnknown(t, key, value), nil
	}
	switch {
	case m == nil && isMissing(value): // `unset` on nil does nothing
	case !isMap || m == nil:
		return nil, e.errorf("error calling set: the first argument is not a map")
	case named:
		e.updateKnownMap(m, name, value)
	case isSymbolic(key):
		e.setAnyKey(m, e.summarize(key), value)
	default:
		return nil, e.errorf("wrong type for value; expected string; got %T", key)
	}
	return target, nil
}

// setUnknown writes through an unknown map. Its stand-in changes only in branches that the stand-ins take.
func (e *Evaluator) setUnknown(u *unknown, key, value any) any {
	e.writeThroughUnknown(u, modification{operation: "set", key: key, value: value})
	standIn, _ := asMap(u.standIn)
	name, named := e.summarize(key).standIn.(string)
	if standIn == nil || !named || e.inUnlikelyBranch(anySource) {
		return u
	}
	standIn[name] = e.summarize(value).standIn
	if isMissing(value) {
		delete(standIn, name)
	}
	return u
}

// setAnyKey assigns under an unknown key, which may be any existing key or a new one.
func (e *Evaluator) setAnyKey(m map[string]any, key *unknown, value any) {
	likely, named := key.standIn.(string)
	names := sortedKeys(m)
	if named && !e.inUnlikelyBranch(anySource) && !slices.Contains(names, likely) {
		names = append(names, likely)
	}
	for _, name := range names {
		e.updateKnownMap(m, name, e.choose(newCondition(key, "is "+name, named && name == likely), value, e.mapEntry(m, name)))
	}
	e.updateKnownMap(m, unknownEntriesKey, e.newUnknownEntries("set", unknownEntriesOf(m), key, value))
}

// newUnknownEntries returns the value for a map's unknownEntriesKey after an operation. from starts
// with the old one.
func (e *Evaluator) newUnknownEntries(operation string, from ...any) *unknown {
	u := derive(e.summarize(from), operation)
	u.arbitraryStandIn = false
	u.causes.actions = u.causes.actions.derived()
	u.aliases = e.aliasNodeFor(from...)
	return u
}

func (e *Evaluator) pickOrOmit(name string, from any, keys []any) (any, bool, error) {
	m, ok := e.asReadableMap(from)
	if !ok {
		return nil, false, nil
	}
	out := e.trackNewMap(map[string]any{})
	if name == "omit" {
		maps.Copy(out, m)
	}
	for _, key := range keys {
		var entry any = missing{}
		if name == "pick" {
			entry = e.mapEntry(m, key.(string))
		}
		e.setEntry(out, key.(string), entry)
	}
	return out, true, nil
}

// keyFunction handles the functions that look only at the keys of maps.
func (e *Evaluator) keyFunction(name string, args []any) (any, bool, error) {
	keys := make([]any, len(args))
	for i, arg := range args {
		m, ok := asMap(arg)
		if !ok {
			return nil, false, nil
		}
		keys[i] = e.keysOnly(m)
	}
	result, err := e.applyByClass(name, keys)
	if texts, ok := result.([]string); ok { // their order is random, so any branch may sort them
		e.allocations[reflect.ValueOf(texts).Pointer()] = allocation{texts, math.MaxInt}
	}
	return result, true, err
}
