package partial

import (
	"maps"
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
	default:
		return nil, false, nil
	}
	return result, true, err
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
		e.store(m, name, value)
	case uncertain(key):
		e.setAnyKey(m, e.summarize(key), value)
	default:
		return nil, e.errorf("wrong type for value; expected string; got %T", key)
	}
	return target, nil
}

func (e *Evaluator) setUnknown(u *unknown, key, value any) any {
	e.edit(u, key, value)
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
		e.store(m, name, e.choose(ask(key, "is "+name, named && name == likely), value, e.entry(m, name)))
	}
	e.store(m, restKey, e.newRest("set", restOf(m), key, value))
}

// newRest stands for the further entries that an operation gives a map.
func (e *Evaluator) newRest(operation string, from ...any) *unknown {
	u := derive(e.summarize(from), operation)
	u.invented = false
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
	return result, true, err
}

func (e *Evaluator) mergeAll(name string, args []any) (result any, err error) {
	// Sprig's own assignments cannot be undone.
	if len(e.branches) == 0 && e.known(args) {
		return e.call(name, args)
	}
	result = args[0]
	for _, source := range args[1:] {
		if result, err = e.merge(name, result, source, 0); err != nil {
			return nil, err
		}
	}
	return result, nil
}

// merge modifies a map as Sprig does, entry by entry.
func (e *Evaluator) merge(name string, target, source any, depth int) (any, error) {
	e.visit(depth)
	target = e.resolve(target)
	if c, ok := target.(*choice); ok {
		return e.each(c, func(side any) (any, error) { return e.merge(name, side, source, depth+1) })
	}
	into, targetOK := e.entries(target)
	from, sourceOK := e.entries(source)
	if !targetOK || !sourceOK {
		return nil, e.errorf("wrong type for value; expected map[string]interface {}")
	}
	if into == nil {
		into = map[string]any{}
	}
	if m, isMap := asMap(target); !isMap || m == nil {
		e.created(into)
	}
	keys := keysOfAll(from)
	if from[restKey] != nil {
		keys = keysOfAll(from, into)
	}
	for _, key := range keys {
		merged, err := e.mergeEntry(name, e.entry(into, key), e.entry(from, key), depth+1)
		if err != nil {
			return nil, err
		}
		e.store(into, key, merged)
	}
	if rest := from[restKey]; rest != nil {
		e.store(into, restKey, e.newRest(name, restOf(into), rest))
	}
	if u, ok := target.(*unknown); ok {
		e.edit(u, name, source)
	}
	return into, nil
}

func (e *Evaluator) mergeEntry(name string, old, given any, depth int) (any, error) {
	old, given = e.resolve(old), e.resolve(given)
	_, oldIsMap := asMap(old)
	_, givenIsMap := asMap(given)
	switch {
	case isMissing(given):
		return old, nil
	case isMissing(old) && (given != nil || name == "mergeOverwrite"):
		return given, nil
	case oldIsMap && (givenIsMap || uncertain(given)):
		return e.merge(name, old, e.orElse(given, nil), depth)
	case givenIsMap && uncertain(old):
		// The old entry is copied, so that what else reads it does not depend on the new one.
		entries, ok := e.entries(old)
		if ok {
			return e.merge(name, e.clone(entries, false, 0), given, depth)
		}
	case name == "mergeOverwrite" && !givenIsMap && !uncertain(given):
		return given, nil
	case name == "mergeOverwrite" && isFilledText(given):
		return given, nil
	case name == "merge" && isFilledText(old):
		return old, nil
	case name == "merge" && !uncertain(old) && e.truth(old).is(true):
		return old, nil
	}
	// Sprig decides about the rest.
	const key = "entry"
	pair := []any{map[string]any{}, map[string]any{}}
	for i, v := range []any{old, given} {
		if !isMissing(v) {
			pair[i].(map[string]any)[key] = v
		}
	}
	merged, err := e.opaqueFunction(name, pair)
	return e.entryOf(merged, key), err
}

// isFilledText reports whether a value is an unknown text that is certainly there and not empty.
func isFilledText(v any) bool {
	u, ok := v.(*unknown)
	return ok && u.filled && !u.optional
}
