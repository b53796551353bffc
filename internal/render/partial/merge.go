package partial

// mergeAll models Sprig's `merge` and `mergeOverwrite`, as function says, for partly unknown maps. It works
// entry by entry, so that as much as possible stays known. Here size is "large", whatever .secret holds:
//
//	{{ merge (dict "size" "large") (fromYaml .secret) }}
//
// Both functions modify their first argument and the maps within it. A map that the target lacks is
// shared, not copied.
func (e *Evaluator) mergeAll(function string, args []any) (result any, err error) {
	if !e.mustSeeEachWrite() && e.isFullyKnown(args) {
		return e.call(function, args)
	}
	result = args[0]
	for _, source := range args[1:] {
		if result, err = e.merge(function, result, source, 0); err != nil {
			return nil, err
		}
	}
	return result, nil
}

// mustSeeEachWrite reports whether Sprig may not modify maps by itself. Inside an `if` on an unknown value,
// writes must be undone for the other branch. And a write may also change an unknown value or a result of
// `lookup` that shares the map.
func (e *Evaluator) mustSeeEachWrite() bool {
	return len(e.branches) > 0 || len(e.referrersByMap) > 0 || len(e.lookupsByMap) > 0
}

// merge merges one source into a target, which is a map, a wholly unknown value, or a choice between two
// values that an unknown condition decides.
func (e *Evaluator) merge(function string, target, source any, depth int) (any, error) {
	e.chargeVisit(depth)
	target = e.narrowToBranch(target)
	if c, ok := target.(*choice); ok {
		return e.evalEachAlternative(c, func(side any) (any, error) { return e.merge(function, side, source, depth+1) })
	}
	from, sourceOK := e.asReadableMap(source)
	if u, ok := target.(*unknown); ok && sourceOK {
		return e.mergeIntoUnknown(function, u, from), nil
	}
	into, targetOK := e.asReadableMap(target)
	if !targetOK || !sourceOK {
		return nil, e.errorf("wrong type for value; expected map[string]interface {}")
	}
	if into == nil {
		into = e.trackNewMap(map[string]any{})
	}
	return e.mergeMapEntries(function, into, from, depth)
}

// mergeMapEntries modifies into, and returns it. Besides its known keys, either map may have entries whose
// keys are unknown. One unknown value under unknownEntriesKey stands for all of those.
func (e *Evaluator) mergeMapEntries(function string, into, from map[string]any, depth int) (any, error) {
	keys := sortedKnownKeys(from)
	oldUnknownEntries := unknownEntriesOf(into)
	// If the source has entries with unknown keys, they may also collide with any key of the target.
	var newUnknownEntries *unknown
	if from[unknownEntriesKey] != nil {
		keys = sortedKnownKeys(from, into)
		newUnknownEntries = e.mergedUnknownEntries(function, oldUnknownEntries, from[unknownEntriesKey])
	}
	for _, key := range keys {
		merged, err := e.mergeEntry(function, e.mapEntry(into, key), e.mapEntry(from, key), depth+1)
		if err != nil {
			return nil, err
		}
		e.updateKnownMap(into, key, merged)
	}
	if newUnknownEntries == nil {
		return into, nil
	}
	// Unknown keys of both sides may be equal, and then the maps under them are merged too.
	if !isMissing(oldUnknownEntries) {
		e.writeThroughUnknown(e.toUnknown(oldUnknownEntries), modification{operation: function, value: from[unknownEntriesKey], deep: true})
	}
	e.updateKnownMap(into, unknownEntriesKey, newUnknownEntries)
	return into, nil
}

// mergedUnknownEntries returns the value that stands for the entries with unknown keys after a merge.
func (e *Evaluator) mergedUnknownEntries(function string, old, incoming any) *unknown {
	rest := e.newUnknownEntries(function, old, incoming)
	// It is still a chart value that no template has transformed only if both sides are.
	rest.isRawChartValue = isRawOrMissing(old) && isRawOrMissing(incoming)
	if source, ok := incoming.(*unknown); ok && isMissing(old) {
		rest.aliases = source.aliases // The maps are shared, so a later write to them reaches the source too.
	}
	return rest
}

func isRawOrMissing(v any) bool {
	u, ok := v.(*unknown)
	return isMissing(v) || ok && u.isRawChartValue
}

// mergeIntoUnknown returns the result of merging into a wholly unknown target. Sprig returns the target
// itself, so the result keeps its aliases: the maps that a write to it may modify.
func (e *Evaluator) mergeIntoUnknown(function string, target *unknown, from map[string]any) *unknown {
	out := deriveUnknown(target, "merged")
	out.aliases = target.aliases
	if out.aliases == nil {
		return out // it is no map, so the real call fails
	}
	source := e.summarize(from)
	into, _ := asMap(target.standIn)
	out.standIn, _ = e.mergeStandIns(function, into, source.standIn) // two maps always merge
	e.writeEntries(function, target, from)
	return out
}

// writeEntries applies the merge to every map that the target may be. A deep modification merges into an
// entry instead of replacing it, and one without a key may hit any entry.
func (e *Evaluator) writeEntries(function string, target *unknown, from map[string]any) {
	for _, key := range sortedKnownKeys(from) {
		e.writeThroughUnknown(target, modification{operation: function, key: key, value: from[key], deep: e.mayBeMap(from[key])})
	}
	if rest := from[unknownEntriesKey]; rest != nil {
		e.writeThroughUnknown(target, modification{operation: function, value: rest, deep: true})
	}
}

// mergeStandIns has Sprig merge the concrete values that are rendered for an unknown target and source. In
// a branch that is not rendered, the target must not change, so it works on a copy.
func (e *Evaluator) mergeStandIns(function string, target, source any) (any, error) {
	inUnrenderedBranch := e.inUntakenBranch(anySource)
	if m, _ := asMap(target); m == nil || inUnrenderedBranch {
		target = e.deepCopy(target)
	}
	return e.call(function, []any{target, e.deepCopy(source)})
}
