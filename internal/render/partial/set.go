package partial

import "slices"

// set evaluates Sprig's `set MAP KEY VALUE` in a chart with inputs that cannot be read, such as encrypted
// values. It evaluates `unset` if value is missing{}. Besides a plain value, an argument may be:
//
//	a *choice     one of two values, depending on an unknown condition
//	an *unknown   a value that cannot be computed; the output shows its stand-in instead
func (e *Evaluator) set(target, key, value any) (any, error) {
	target = e.narrowToBranch(target) // an enclosing `if` may decide a choice
	switch t := target.(type) {
	case *choice:
		_, err := e.evalEachAlternative(t, func(side any) (any, error) { return e.set(side, key, value) })
		return target, err
	case *unknown:
		return e.setUnknown(t, key, value), nil
	}

	m, isMap := asMap(target)
	name, keyIsText := key.(string)
	switch {
	case m == nil && isMissing(value): // `unset` on nil does nothing
	case !isMap || m == nil:
		return nil, e.errorf("error calling set: the first argument is not a map")
	case keyIsText:
		e.updateKnownMap(m, name, value)
	case isSymbolic(key):
		unknownKey := e.summarize(key)
		e.setAnyKey(m, unknownKey, value)
	default:
		return nil, e.errorf("wrong type for value; expected string; got %T", key)
	}
	return target, nil
}

// setUnknown writes to every map that u may be, and to the stand-in of u.
func (e *Evaluator) setUnknown(u *unknown, key, value any) any {
	e.writeThroughUnknown(u, modification{operation: "set", key: key, value: value})

	standInMap, _ := asMap(u.standIn)
	standInKey, keyIsText := e.summarize(key).standIn.(string)
	if standInMap != nil && keyIsText && e.standInsTakeThisBranch() {
		standInMap[standInKey] = e.summarize(value).standIn
		if isMissing(value) {
			delete(standInMap, standInKey)
		}
	}
	return u
}

// standInsTakeThisBranch reports whether a write shows in the output. Both branches of an `if` with an
// unknown condition are evaluated, but the output follows only the one that the stand-ins select.
func (e *Evaluator) standInsTakeThisBranch() bool { return !e.inUntakenBranch(anySource) }

// setAnyKey assigns under an unknown key, which may be any existing key or a new one. After
// `set (dict "size" 1) .secret 2`, size is the choice `.secret == "size" ? 2 : 1`, and the map may have
// any other entry.
func (e *Evaluator) setAnyKey(m map[string]any, key *unknown, value any) {
	standInKey, keyIsText := key.standIn.(string)
	names := sortedKnownKeys(m)
	if keyIsText && e.standInsTakeThisBranch() && !slices.Contains(names, standInKey) {
		names = append(names, standInKey)
	}
	for _, name := range names {
		holdsForStandIn := keyIsText && name == standInKey
		isThisKey := newCondition(key, "is "+name, holdsForStandIn)
		e.updateKnownMap(m, name, e.choose(isThisKey, value, e.mapEntry(m, name)))
	}
	e.updateKnownMap(m, unknownEntriesKey, e.newUnknownEntries("set", unknownEntriesOf(m), key, value))
}

// newUnknownEntries returns the one value that stands for all entries of a map whose keys are unknown,
// after an operation. from has the previous such value, and then the operands.
func (e *Evaluator) newUnknownEntries(operation string, from ...any) *unknown {
	u := deriveUnknown(e.summarize(from), operation)
	u.standInIsFiller = false
	// An entry may hold {{ actions }} of an operand, which `tpl` would run although no stand-in shows them.
	u.causes.tplActions = u.causes.tplActions.possiblyOutsideStandIn()
	// An entry may be a map inside an operand, so a later write to the entry may change that map.
	u.aliases = e.aliasNodeFor(from...)
	return u
}
