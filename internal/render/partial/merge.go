package partial

// This file models Sprig's `merge` and `mergeOverwrite` for partly unknown maps. Both modify their
// first argument and the maps within it. A map that the target lacks is shared, not copied. A stand-in
// is the concrete value that is used in place of an unknown one.

func (e *Evaluator) mergeAll(name string, args []any) (result any, err error) {
	// Sprig's own writes cannot be undone or tracked, so it runs only if neither is needed.
	needsNoTracking := len(e.branches) == 0 && len(e.holders) == 0 && len(e.lookupsByMap) == 0
	if needsNoTracking && e.isFullyKnown(args) {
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
	e.chargeVisit(depth)
	target = e.narrowToBranch(target)
	if c, ok := target.(*choice); ok {
		return e.evalEachSide(c, func(side any) (any, error) { return e.merge(name, side, source, depth+1) })
	}
	from, sourceOK := e.asReadableMap(source)
	if u, ok := target.(*unknown); ok && sourceOK {
		return e.mergeIntoUnknown(name, u, from), nil
	}
	into, targetOK := e.asReadableMap(target)
	if !targetOK || !sourceOK {
		return nil, e.errorf("wrong type for value; expected map[string]interface {}")
	}
	if into == nil {
		into = e.trackNewMap(map[string]any{})
	}
	keys := sortedKeys(from)
	oldUnknownEntries := unknownEntriesOf(into)
	// If the source has entries with unknown keys, they may also collide with any key of the target.
	var newUnknownEntries *unknown
	if from[unknownEntriesKey] != nil {
		keys = sortedKeys(from, into)
		newUnknownEntries = e.mergedUnknownEntries(name, oldUnknownEntries, from[unknownEntriesKey])
	}
	for _, key := range keys {
		merged, err := e.mergeEntry(name, e.mapEntry(into, key), e.mapEntry(from, key), depth+1)
		if err != nil {
			return nil, err
		}
		e.updateKnownMap(into, key, merged)
	}
	if newUnknownEntries == nil {
		return into, nil
	}
	if !isMissing(oldUnknownEntries) {
		e.writeThroughUnknown(e.toUnknown(oldUnknownEntries), modification{operation: name, value: from[unknownEntriesKey], deep: true})
	}
	e.updateKnownMap(into, unknownEntriesKey, newUnknownEntries)
	return into, nil
}

// mergedUnknownEntries returns the value that stands for the entries with unknown keys after a merge. It
// is a rawInput (a chart value that no template has transformed) only if both sides are.
func (e *Evaluator) mergedUnknownEntries(name string, old, incoming any) *unknown {
	rest := e.newUnknownEntries(name, old, incoming)
	rest.rawInput = isRawInput(old) && isRawInput(incoming)
	if source, ok := incoming.(*unknown); ok && isMissing(old) {
		rest.aliases = source.aliases
	}
	return rest
}

func isRawInput(v any) bool {
	u, ok := v.(*unknown)
	return isMissing(v) || ok && u.rawInput
}

// mergeIntoUnknown writes the entries of from through an unknown target, and returns the result.
func (e *Evaluator) mergeIntoUnknown(name string, target *unknown, from map[string]any) *unknown {
	out := derive(target, "merged")
	out.aliases = target.aliases
	if out.aliases == nil {
		return out // it is no map, so the real call fails
	}
	source := e.summarize(from)
	into, _ := asMap(target.standIn)
	out.standIn, _ = e.mergeStandIns(name, []any{into, source.standIn}) // two maps always merge
	e.writeEntries(name, target, from)
	return out
}

func (e *Evaluator) writeEntries(name string, target *unknown, from map[string]any) {
	for _, key := range sortedKeys(from) {
		e.writeThroughUnknown(target, modification{operation: name, key: key, value: from[key], deep: e.mayBeMap(from[key])})
	}
	if rest := from[unknownEntriesKey]; rest != nil {
		e.writeThroughUnknown(target, modification{operation: name, value: rest, deep: true})
	}
}

// mergeStandIns merges two stand-ins. In a branch that the stand-ins do not take, it works on a copy.
func (e *Evaluator) mergeStandIns(name string, standIns []any) (any, error) {
	target := standIns[0]
	if m, _ := asMap(target); m == nil || e.inUnlikelyBranch(anySource) {
		target = e.deepCopy(target)
	}
	return e.call(name, []any{target, e.deepCopy(standIns[1])})
}

// mergeEntry returns the merged value of one key. Two maps are merged. Otherwise `mergeOverwrite` takes
// the incoming value, and `merge` keeps a non-empty old one.
func (e *Evaluator) mergeEntry(name string, old, incoming any, depth int) (any, error) {
	old, incoming = e.narrowToBranch(old), e.narrowToBranch(incoming)
	overwrites := name == "mergeOverwrite"
	switch {
	case isMissing(incoming):
		return old, nil
	case isMissing(old) && (overwrites || !e.mayBeNil(incoming)):
		return incoming, nil
	case e.mayBeMap(old) && e.mayBeMap(incoming):
		return e.mergeMaps(name, old, incoming, depth)
	case overwrites && (!isSymbolic(incoming) || isNonEmptyText(incoming)):
		return incoming, nil
	case !overwrites && isNonEmptyText(old):
		return old, nil
	case !overwrites && !isSymbolic(old) && e.truthOf(old).isConstant(true):
		return old, nil
	}
	return e.mergeWithSprig(name, old, incoming)
}

// mayBeNil reports whether an entry may be nil, which `merge` skips. A chart value that hidden values
// set to null does not count, since Helm removes it.
func (e *Evaluator) mayBeNil(v any) bool {
	switch v := e.narrowToBranch(v).(type) {
	case *choice:
		return e.mayBeNil(v.then) || e.mayBeNil(v.otherwise)
	case *unknown:
		isValue := v.rawInput && v.optional
		return v.shape == anyShape && !isValue
	default:
		return v == nil
	}
}

func (e *Evaluator) mayBeMap(v any) bool {
	switch v := e.narrowToBranch(v).(type) {
	case *choice:
		return e.mayBeMap(v.then) || e.mayBeMap(v.otherwise)
	case *unknown:
		return v.aliases != nil && v.shape == anyShape
	default:
		_, isMap := asMap(v)
		return isMap
	}
}

// mergeMaps merges two entries that may both be maps. Sprig then modifies the old one.
func (e *Evaluator) mergeMaps(name string, old, incoming any, depth int) (any, error) {
	if c, ok := old.(*choice); ok {
		return e.evalEachSide(c, func(side any) (any, error) { return e.mergeEntry(name, side, incoming, depth+1) })
	}
	if c, ok := incoming.(*choice); ok {
		return e.evalEachSide(c, func(side any) (any, error) { return e.mergeEntry(name, old, side, depth+1) })
	}
	if target, ok := old.(*unknown); ok {
		merged, err := e.mergeWithSprig(name, old, incoming)
		from, _ := e.asReadableMap(incoming) // it is a map or unknown
		e.writeEntries(name, target, from)
		return merged, err
	}
	inPlace := func() (any, error) {
		_, err := e.merge(name, old, e.entryOrDefault(incoming, nil), depth)
		if e.truthOf(old).isConstant(false) {
			return incoming, err // Sprig replaces a map that is still empty
		}
		return old, err
	}
	source, ok := incoming.(*unknown)
	if !ok {
		return inPlace()
	}
	_, likelyMap := asMap(source.standIn)
	likelyMap = likelyMap || isMissing(source.standIn)
	// Hidden values are assumed to have a map where the visible values have one.
	if source.rawInput && likelyMap {
		return inPlace()
	}
	replaced := func() (any, error) { return e.mergeWithSprig(name, old, incoming) }
	return e.evalIfElse(newCondition(e.withCurrentEdits(source), "is a map", likelyMap), inPlace, replaced)
}

// mergeWithSprig has Sprig merge two entries, each wrapped in a map of its own. It modifies neither.
func (e *Evaluator) mergeWithSprig(name string, old, incoming any) (any, error) {
	const key = "entry"
	pair := []any{map[string]any{}, map[string]any{}}
	for i, v := range []any{old, incoming} {
		if !isMissing(v) {
			pair[i].(map[string]any)[key] = v
		}
	}
	if e.isFullyKnown(pair) { // at most one of them is a map
		merged, err := e.call(name, pair)
		return e.entryOf(merged, key), err
	}
	merged, err := e.apply(name, computing, pair, func(standIns []any) (any, error) { return e.mergeStandIns(name, standIns) })
	if err != nil {
		return nil, err
	}
	entry := e.entryOf(merged, key).(*unknown)
	entry.aliases = e.aliasNodeFor(old, incoming)
	entry.rawInput = isRawInput(old) && isRawInput(incoming)
	if !e.mayBeMap(old) && !e.mayBeMap(incoming) {
		entry.shape = noMapShape
	}
	return entry, nil
}

// isNonEmptyText reports whether a value is an unknown text that is certainly there and not empty.
func isNonEmptyText(v any) bool {
	u, ok := v.(*unknown)
	return ok && u.nonEmpty && !u.optional && u.shape == scalarShape
}
