package partial

import (
	"maps"
	"math"
	"reflect"
	"slices"
)

func (e *Evaluator) mapFunction(name string, args []any) (result any, handled bool, err error) {
	n := len(args)
	switch {
	case name == "dict":
		result, err = e.dict(args)
	case name == "deepCopy" && n == 1:
		result = e.clone(args[0], false, 0)
	case name == "index" && n > 0:
		result, err = e.index(args[0], args[1:])
	case name == "set" && n == 3:
		result, err = e.set(args[0], args[1], args[2])
	case name == "unset" && n == 2:
		result, err = e.set(args[0], args[1], missing{})
	case (name == "merge" || name == "mergeOverwrite") && n > 0:
		result, err = e.mergeAll(name, args)
	case name == "dig" && n > 2 && allText(args[:n-2]):
		result = args[n-1]
		for _, key := range args[:n-2] {
			result = e.entryOf(result, key.(string))
		}
		result = e.orElse(result, args[n-2])
	case name == "get" && n == 2 && allText(args[1:]):
		result = e.orElse(e.entryOf(args[0], args[1].(string)), "")
	case name == "hasKey" && n == 2 && allText(args[1:]):
		result = e.boolean(e.exists(e.entryOf(args[0], args[1].(string))))
	case (name == "pick" || name == "omit") && n > 0 && allText(args[1:]):
		return e.subset(name, args[0], args[1:])
	case name == "keys" || name == "len":
		return e.keyFunction(name, args)
	case name == "values" && n == 1 && e.hasKnownKeys(args[0]):
		result, err = e.call(name, args)
	case name == "pluck" && n > 0 && allText(args[:1]) && e.hasKnownKeys(args[1:]...):
		result, err = e.call(name, args)
	default:
		return nil, false, nil
	}
	return result, true, err
}

// hasKnownKeys reports whether all values are maps of which it is known which entries they have.
func (e *Evaluator) hasKnownKeys(values ...any) bool {
	for _, v := range values {
		m, isMap := asMap(v)
		if !isMap || m[restKey] != nil {
			return false
		}
		for _, entry := range m {
			if !e.exists(entry).is(true) {
				return false
			}
		}
	}
	return true
}

func allText(args []any) bool {
	return !slices.ContainsFunc(args, func(arg any) bool {
		_, isText := arg.(string)
		return !isText
	})
}

func (e *Evaluator) dict(args []any) (any, error) {
	for i := 0; i < len(args); i += 2 {
		if !e.known(args[i]) {
			return e.opaqueFunction("dict", args)
		}
	}
	return e.call("dict", args)
}

func (e *Evaluator) index(v any, keys []any) (any, error) {
	if len(keys) == 0 {
		return v, nil
	}
	v = e.resolve(v)
	name, named := keys[0].(string)
	_, isMap := asMap(v)
	var err error
	switch container := v.(type) {
	case *choice:
		return e.each(container, func(side any) (any, error) { return e.index(side, keys) })
	case *unknown:
		isMap = true
	}
	switch {
	case isMap && named:
		v = e.orElse(e.entryOf(v, name), nil)
	case uncertain(v) || uncertain(keys[0]):
		v, err = e.indexUnknown(v, keys[0])
	default:
		v, err = e.call("index", []any{v, keys[0]})
	}
	if err != nil {
		return nil, err
	}
	return e.index(v, keys[1:])
}

// indexUnknown keeps the entry that the stand-in of the key selects apart from the others.
func (e *Evaluator) indexUnknown(container, key any) (any, error) {
	other, err := e.opaqueFunction("index", []any{container, key})
	m, isMap := asMap(container)
	selector := e.summarize(key)
	name, named := selector.standIn.(string)
	if err != nil || !isMap || !named {
		return other, err
	}
	return e.choose(ask(selector, "is "+name, true), e.orElse(e.entry(m, name), nil), other), nil
}

func (e *Evaluator) set(target, key, value any) (any, error) {
	target = e.resolve(target)
	m, isMap := asMap(target)
	name, named := key.(string)
	switch t := target.(type) {
	case *choice:
		_, err := e.each(t, func(side any) (any, error) { return e.set(side, key, value) })
		return target, err
	case *unknown:
		return e.setUnknown(t, key, value), nil
	}
	switch {
	case m == nil && isMissing(value):
	case !isMap || m == nil:
		return nil, e.errorf("error calling set: the first argument is not a map")
	case named:
		e.update(m, name, value)
	case uncertain(key):
		e.setAnyKey(m, e.summarize(key), value)
	default:
		return nil, e.errorf("wrong type for value; expected string; got %T", key)
	}
	return target, nil
}

func (e *Evaluator) setUnknown(u *unknown, key, value any) any {
	e.modify(u, modification{operation: "set", key: key, value: value})
	standIn, _ := asMap(u.standIn)
	name, named := e.summarize(key).standIn.(string)
	if standIn == nil || !named || e.unlikely(anySource) {
		return u
	}
	if standIn[name] = e.summarize(value).standIn; isMissing(value) {
		delete(standIn, name)
	}
	return u
}

// setAnyKey assigns to an entry whose key is not known, which may be each of them.
func (e *Evaluator) setAnyKey(m map[string]any, key *unknown, value any) {
	likely, named := key.standIn.(string)
	names := keysOfAll(m)
	if named && !e.unlikely(anySource) && !slices.Contains(names, likely) {
		names = append(names, likely)
	}
	for _, name := range names {
		e.update(m, name, e.choose(ask(key, "is "+name, named && name == likely), value, e.entry(m, name)))
	}
	e.update(m, restKey, e.newRest("set", restOf(m), key, value))
}

// newRest stands for the further entries of a map after an operation. From starts with the old ones.
func (e *Evaluator) newRest(operation string, from ...any) *unknown {
	u := derive(e.summarize(from), operation)
	u.invented, u.causes.code = false, u.causes.code.unseen()
	u.contents = e.contentsOf(from...)
	return u
}

func (e *Evaluator) subset(name string, from any, keys []any) (any, bool, error) {
	m, ok := e.entries(from)
	if !ok {
		return nil, false, nil
	}
	out := e.created(map[string]any{})
	if name == "omit" {
		maps.Copy(out, m)
	}
	for _, key := range keys {
		var entry any = missing{}
		if name == "pick" {
			entry = e.entry(m, key.(string))
		}
		e.store(out, key.(string), entry)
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
		keys[i] = e.keysOf(m)
	}
	result, err := e.opaqueFunction(name, keys)
	if texts, ok := result.([]string); ok { // their order is random, so any branch may sort them
		e.births[reflect.ValueOf(texts).Pointer()] = birth{texts, math.MaxInt}
	}
	return result, true, err
}
