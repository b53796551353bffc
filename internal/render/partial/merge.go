package partial

// This file models `merge` and `mergeOverwrite`. Both modify their first argument, and the maps
// within it. An entry that the target lacks becomes the very map of the source.

func (e *Evaluator) mergeAll(name string, args []any) (result any, err error) {
	// Sprig's own writes can be neither undone nor followed.
	unobserved := len(e.branches) == 0 && len(e.holders) == 0 && len(e.lookedUp) == 0
	if unobserved && e.known(args) {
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
	from, sourceOK := e.entries(source)
	if u, ok := target.(*unknown); ok && sourceOK {
		return e.mergeIntoUnknown(name, u, from), nil
	}
	into, targetOK := e.entries(target)
	if !targetOK || !sourceOK {
		return nil, e.errorf("wrong type for value; expected map[string]interface {}")
	}
	if into == nil {
		into = e.created(map[string]any{})
	}
	keys, ownRest := keysOfAll(from), restOf(into)
	var rest *unknown
	if from[restKey] != nil {
		keys, rest = keysOfAll(from, into), e.mergedRest(name, ownRest, from[restKey])
	}
	for _, key := range keys {
		merged, err := e.mergeEntry(name, e.entry(into, key), e.entry(from, key), depth+1)
		if err != nil {
			return nil, err
		}
		e.update(into, key, merged)
	}
	if rest == nil {
		return into, nil
	}
	if !isMissing(ownRest) {
		e.modify(e.blur(ownRest), modification{operation: name, value: from[restKey], deep: true})
	}
	e.update(into, restKey, rest)
	return into, nil
}

// mergedRest stands for the further entries of a merged map.
func (e *Evaluator) mergedRest(name string, own, given any) *unknown {
	rest := e.newRest(name, own, given)
	rest.verbatim = isVerbatim(own) && isVerbatim(given)
	if source, ok := given.(*unknown); ok && isMissing(own) {
		rest.contents = source.contents
	}
	return rest
}

func isVerbatim(v any) bool {
	u, ok := v.(*unknown)
	return isMissing(v) || ok && u.verbatim
}

// mergeIntoUnknown returns the target, or a new map if that is nil.
func (e *Evaluator) mergeIntoUnknown(name string, target *unknown, from map[string]any) *unknown {
	out := derive(target, "merged")
	out.contents = target.contents
	if out.contents == nil {
		return out // it is no map, so the real call fails
	}
	given := e.summarize(from)
	into, _ := asMap(target.standIn)
	out.standIn, _ = e.mergeStandIns(name, []any{into, given.standIn}) // two maps always merge
	e.writeEntries(name, target, from)
	return out
}

func (e *Evaluator) writeEntries(name string, target *unknown, from map[string]any) {
	for _, key := range keysOfAll(from) {
		e.modify(target, modification{operation: name, key: key, value: from[key], deep: e.mayBeMap(from[key])})
	}
	if rest := from[restKey]; rest != nil {
		e.modify(target, modification{operation: name, value: rest, deep: true})
	}
}

// mergeStandIns modifies the stand-in of the target only on the way that the stand-ins take.
func (e *Evaluator) mergeStandIns(name string, standIns []any) (any, error) {
	target := standIns[0]
	if m, _ := asMap(target); m == nil || e.unlikely(anySource) {
		target = e.clone(target, false, 0)
	}
	return e.call(name, []any{target, e.clone(standIns[1], false, 0)})
}

func (e *Evaluator) mergeEntry(name string, old, given any, depth int) (any, error) {
	old, given = e.resolve(old), e.resolve(given)
	overwrites := name == "mergeOverwrite"
	switch {
	case isMissing(given):
		return old, nil
	case isMissing(old) && (overwrites || !e.mayBeNil(given)):
		return given, nil
	case e.mayBeMap(old) && e.mayBeMap(given):
		return e.mergeMaps(name, old, given, depth)
	case overwrites && (!uncertain(given) || isFilledText(given)):
		return given, nil
	case !overwrites && isFilledText(old):
		return old, nil
	case !overwrites && !uncertain(old) && e.truth(old).is(true):
		return old, nil
	}
	return e.oneOfEntries(name, old, given)
}

// mayBeNil reports whether `merge` may skip an entry, as it does one that is nil. A visible
// value that a hidden source sets to null is not there at all, so that is no such case.
func (e *Evaluator) mayBeNil(v any) bool {
	switch v := e.resolve(v).(type) {
	case *choice:
		return e.mayBeNil(v.then) || e.mayBeNil(v.otherwise)
	case *unknown:
		isValue := v.verbatim && v.optional
		return v.shape == anyShape && !isValue
	default:
		return v == nil
	}
}

// mayBeMap reports whether any alternative of a value may be a map.
func (e *Evaluator) mayBeMap(v any) bool {
	switch v := e.resolve(v).(type) {
	case *choice:
		return e.mayBeMap(v.then) || e.mayBeMap(v.otherwise)
	case *unknown:
		return v.contents != nil && v.shape == anyShape
	default:
		_, isMap := asMap(v)
		return isMap
	}
}

// mergeMaps merges two entries that may both be maps. Sprig then modifies the old one.
func (e *Evaluator) mergeMaps(name string, old, given any, depth int) (any, error) {
	if c, ok := old.(*choice); ok {
		return e.each(c, func(side any) (any, error) { return e.mergeEntry(name, side, given, depth+1) })
	}
	if c, ok := given.(*choice); ok {
		return e.each(c, func(side any) (any, error) { return e.mergeEntry(name, old, side, depth+1) })
	}
	if target, ok := old.(*unknown); ok {
		merged, err := e.oneOfEntries(name, old, given)
		from, _ := e.entries(given) // it is a map or unknown
		e.writeEntries(name, target, from)
		return merged, err
	}
	inPlace := func() (any, error) {
		_, err := e.merge(name, old, e.orElse(given, nil), depth)
		if e.truth(old).is(false) {
			return given, err // Sprig replaces a map that is still empty
		}
		return old, err
	}
	source, ok := given.(*unknown)
	if !ok {
		return inPlace()
	}
	_, likelyMap := asMap(source.standIn)
	likelyMap = likelyMap || isMissing(source.standIn)
	// A wholly hidden source is taken to have a map where the visible values have one.
	if source.verbatim && likelyMap {
		return inPlace()
	}
	replaced := func() (any, error) { return e.oneOfEntries(name, old, given) }
	return e.fork(ask(e.edited(source), "is a map", likelyMap), inPlace, replaced)
}

// oneOfEntries lets Sprig decide between two entries. It modifies neither.
func (e *Evaluator) oneOfEntries(name string, old, given any) (any, error) {
	const key = "entry"
	pair := []any{map[string]any{}, map[string]any{}}
	for i, v := range []any{old, given} {
		if !isMissing(v) {
			pair[i].(map[string]any)[key] = v
		}
	}
	if e.known(pair) { // at most one of them is a map
		merged, err := e.call(name, pair)
		return e.entryOf(merged, key), err
	}
	merged, err := e.apply(name, computing, pair, func(standIns []any) (any, error) { return e.mergeStandIns(name, standIns) })
	if err != nil {
		return nil, err
	}
	entry := e.entryOf(merged, key).(*unknown)
	entry.contents, entry.verbatim = e.contentsOf(old, given), isVerbatim(old) && isVerbatim(given)
	if !e.mayBeMap(old) && !e.mayBeMap(given) {
		entry.shape = noMapShape
	}
	return entry, nil
}

// isFilledText reports whether a value is an unknown text that is certainly there and not empty.
func isFilledText(v any) bool {
	u, ok := v.(*unknown)
	return ok && u.filled && !u.optional && u.shape == scalarShape
}
