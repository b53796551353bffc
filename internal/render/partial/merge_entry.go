package partial

// mergeEntry returns the value of one key after Sprig's `merge` or `mergeOverwrite`. Two maps are merged.
// Otherwise `mergeOverwrite` takes the incoming value, and `merge` keeps a non-empty old one.
//
// Either value may be unknown. If it is still certain which one wins, the result does not depend on the
// other. An encrypted text is never empty, so an edit of "small" changes nothing here:
//
//	{{ merge (dict "size" .secret) (dict "size" "small") }}
func (e *Evaluator) mergeEntry(function string, old, incoming any, depth int) (any, error) {
	old, incoming = e.narrowToBranch(old), e.narrowToBranch(incoming)
	overwrites := function == "mergeOverwrite"
	incomingIsConcrete := !isSymbolic(incoming)
	switch {
	case isMissing(incoming):
		return old, nil
	case isMissing(old) && (overwrites || !e.mayBeNil(incoming)):
		return incoming, nil
	case e.mayBeMap(old) && e.mayBeMap(incoming):
		return e.mergeMaps(function, old, incoming, depth)
	case overwrites && (incomingIsConcrete || isNonEmptyText(incoming)):
		return incoming, nil
	case !overwrites && e.isCertainlyNonEmpty(old):
		return old, nil
	}
	return e.mergeWithSprig(function, old, incoming)
}

func (e *Evaluator) isCertainlyNonEmpty(v any) bool {
	if isSymbolic(v) {
		return isNonEmptyText(v)
	}
	return e.truthOf(v).isConstant(true)
}

// isNonEmptyText reports whether a value is an unknown text that is certainly there and not empty.
func isNonEmptyText(v any) bool {
	u, ok := v.(*unknown)
	return ok && u.nonEmpty && !u.mayBeMissing && u.shape == scalarShape
}

// mayBeNil reports whether an entry may be nil, which `merge` skips.
func (e *Evaluator) mayBeNil(v any) bool {
	switch v := e.narrowToBranch(v).(type) {
	case *choice: // one of two values, depending on an unknown condition
		return e.mayBeNil(v.then) || e.mayBeNil(v.otherwise)
	case *unknown:
		// An entry that comes straight from .Values is missing instead, since Helm removes a key that is set to null.
		isChartValue := v.isRawChartValue && v.mayBeMissing
		return v.shape == anyShape && !isChartValue
	default:
		return v == nil
	}
}

func (e *Evaluator) mayBeMap(v any) bool {
	switch v := e.narrowToBranch(v).(type) {
	case *choice:
		return e.mayBeMap(v.then) || e.mayBeMap(v.otherwise)
	case *unknown:
		mayHoldCollections := v.aliases != nil
		return mayHoldCollections && v.shape == anyShape
	default:
		_, isMap := asMap(v)
		return isMap
	}
}

// mergeMaps merges two entries that may both be maps. Sprig then modifies the old one.
func (e *Evaluator) mergeMaps(function string, old, incoming any, depth int) (any, error) {
	if c, ok := old.(*choice); ok {
		return e.evalEachAlternative(c, func(side any) (any, error) { return e.mergeEntry(function, side, incoming, depth+1) })
	}
	if c, ok := incoming.(*choice); ok {
		return e.evalEachAlternative(c, func(side any) (any, error) { return e.mergeEntry(function, old, side, depth+1) })
	}
	if target, ok := old.(*unknown); ok {
		merged, err := e.mergeWithSprig(function, old, incoming)
		from, _ := e.asReadableMap(incoming)   // it is a map or unknown
		e.writeEntries(function, target, from) // modifies each map that target may be
		return merged, err
	}
	return e.mergeIntoKnownMap(function, old, incoming, depth)
}

// mergeIntoKnownMap merges a map or an unknown value into the map old. An unknown value may turn out to be
// no map, so both cases are evaluated.
func (e *Evaluator) mergeIntoKnownMap(function string, old, incoming any, depth int) (any, error) {
	inPlace := func() (any, error) {
		_, err := e.merge(function, old, e.entryOrDefault(incoming, nil), depth)
		if e.truthOf(old).isConstant(false) {
			return incoming, err // Sprig replaces a map that is still empty
		}
		return old, err
	}
	source, ok := incoming.(*unknown)
	if !ok {
		return inPlace()
	}
	probableValue := source.standIn
	_, likelyMap := asMap(probableValue)
	likelyMap = likelyMap || isMissing(probableValue)
	// An unreadable values file is assumed not to replace a map in .Values by something else.
	if source.isRawChartValue && likelyMap {
		return inPlace()
	}
	replaced := func() (any, error) { return e.mergeWithSprig(function, old, incoming) }
	sourceIsMap := newCondition(withWritesSoFar(source), "is a map", likelyMap)
	return e.evalIfElse(sourceIsMap, inPlace, replaced)
}

// mergeWithSprig has Sprig merge two entries, each wrapped in a map of its own. It modifies neither.
func (e *Evaluator) mergeWithSprig(function string, old, incoming any) (any, error) {
	const key = "entry"
	pair := []any{map[string]any{}, map[string]any{}}
	for i, v := range []any{old, incoming} {
		if !isMissing(v) {
			pair[i].(map[string]any)[key] = v
		}
	}
	if e.isFullyKnown(pair) { // at most one of them is a map
		merged, err := e.call(function, pair)
		return e.entryOf(merged, key), err
	}

	// The result is unknown. Its probable value, or stand-in, comes from merging those of the two entries.
	merged, err := e.apply(function, computing, pair, func(standIns []any) (any, error) {
		return e.mergeStandIns(function, standIns[0], standIns[1])
	})
	if err != nil {
		return nil, err
	}
	// The result may be either value, so it may refer to the maps of both, and guarantees only what both do.
	entry := e.entryOf(merged, key).(*unknown)
	entry.aliases = e.aliasNodeFor(old, incoming)
	entry.isRawChartValue = isRawOrMissing(old) && isRawOrMissing(incoming)
	if !e.mayBeMap(old) && !e.mayBeMap(incoming) {
		entry.shape = noMapShape
	}
	return entry, nil
}
