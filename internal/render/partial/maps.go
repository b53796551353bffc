package partial

import (
	"maps"
	"math"
	"reflect"
	"slices"
)

// mapFunction models Sprig's map functions, so that one unknown entry does not make every result unknown:
// `get (dict "a" .secret "b" 1) "b"` is known to be 1. handled is false for other functions, and for
// arguments that the model does not cover.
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
		keys, fallback, root := args[:n-2], args[n-2], args[n-1]
		result = e.entryOrDefault(e.nestedEntry(root, keys), fallback)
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

func (e *Evaluator) nestedEntry(v any, keys []any) any {
	for _, key := range keys {
		v = e.entryOf(v, key.(string))
	}
	return v
}

// hasKnownKeys reports whether all values are maps whose set of keys is known.
func (e *Evaluator) hasKnownKeys(values ...any) bool {
	for _, v := range values {
		m, isMap := asMap(v)
		mayHaveOtherKeys := m[unknownEntriesKey] != nil
		if !isMap || mayHaveOtherKeys {
			return false
		}
		for _, entry := range m {
			if !e.existenceOf(entry).isConstant(true) { // The entry may be absent.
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

// dict returns an ordinary map, even of unknown values, unless one of the keys is unknown.
func (e *Evaluator) dict(args []any) (any, error) {
	for i := 0; i < len(args); i += 2 {
		if !e.isFullyKnown(args[i]) {
			return e.applyOpaque("dict", args)
		}
	}
	return e.call("dict", args)
}

// index applies the keys one by one. v may be a choice of two values, as after an `if` with an unknown
// condition. Both are then indexed, unless an enclosing branch rules one out.
func (e *Evaluator) index(v any, keys []any) (any, error) {
	if len(keys) == 0 {
		return v, nil
	}
	v = e.narrowToBranch(v)
	if alternatives, isChoice := v.(*choice); isChoice {
		return e.evalEachAlternative(alternatives, func(side any) (any, error) { return e.index(side, keys) })
	}

	name, keyIsText := keys[0].(string)
	_, isMap := asMap(v)
	_, isUnknown := v.(*unknown)
	var err error
	switch {
	case keyIsText && (isMap || isUnknown): // only a map can be indexed by a text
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

// indexUnknown indexes with an unknown container or key. If the key is probably "small", the entry for
// that stays known: the result is the choice `key == "small" ? container.small : unknown`.
func (e *Evaluator) indexUnknown(container, key any) (any, error) {
	anyEntry, err := e.applyOpaque("index", []any{container, key})
	m, isMap := asMap(container)
	keySummary := e.summarize(key)
	likelyKey, isText := keySummary.standIn.(string)
	if err != nil || !isMap || !isText {
		return anyEntry, err
	}
	isLikelyKey := newCondition(keySummary, "is "+likelyKey, likelyToHold)
	return e.choose(isLikelyKey, e.entryOrDefault(e.mapEntry(m, likelyKey), nil), anyEntry), nil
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
	result, err := e.applyOpaque(name, keys)
	if texts, ok := result.([]string); ok {
		// sortAlpha sorts in place. In a branch on an unknown condition, that is allowed only for a list that
		// the branch has created. The order of keys is random anyway, so any branch may sort these.
		const newerThanAnyBranch = math.MaxInt
		e.allocations[reflect.ValueOf(texts).Pointer()] = allocation{value: texts, createdAt: newerThanAnyBranch}
	}
	return result, true, err
}
