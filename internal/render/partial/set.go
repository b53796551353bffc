package partial

import "slices"

// set models `set`, and `unset` if value is missing{}. The map and the key may each be unknown.
func (e *Evaluator) set(target, key, value any) (any, error) {
	target = e.narrowToBranch(target)
	m, isMap := asMap(target)
	name, keyIsText := key.(string)
	switch t := target.(type) {
	case *choice:
		_, err := e.evalEachAlternative(t, func(side any) (any, error) { return e.set(side, key, value) })
		return target, err
	case *unknown:
		return e.setUnknown(t, key, value), nil
	}
	switch {
	case m == nil && isMissing(value): // `unset` on nil does nothing
	case !isMap || m == nil:
		return nil, e.errorf("error calling set: the first argument is not a map")
	case keyIsText:
		e.updateKnownMap(m, name, value)
	case isSymbolic(key):
		e.setAnyKey(m, e.summarize(key), value)
	default:
		return nil, e.errorf("wrong type for value; expected string; got %T", key)
	}
	return target, nil
}

// setUnknown records a write to an unknown map. It also updates the stand-in that is rendered for the map,
// unless the current branch is not rendered.
func (e *Evaluator) setUnknown(u *unknown, key, value any) any {
	e.writeThroughUnknown(u, modification{operation: "set", key: key, value: value})
	standIn, _ := asMap(u.standIn)
	name, keyIsText := e.summarize(key).standIn.(string)
	if standIn == nil || !keyIsText || e.inUnlikelyBranch(anySource) {
		return u
	}
	standIn[name] = e.summarize(value).standIn
	if isMissing(value) {
		delete(standIn, name)
	}
	return u
}

// setAnyKey assigns under an unknown key, which may be any existing key or a new one. After
// `set (dict "size" 1) .secret 2`, size is the choice `.secret == "size" ? 2 : 1`, and the map may have
// any other entry.
func (e *Evaluator) setAnyKey(m map[string]any, key *unknown, value any) {
	likely, keyIsText := key.standIn.(string)
	names := sortedKnownKeys(m)
	if keyIsText && !e.inUnlikelyBranch(anySource) && !slices.Contains(names, likely) {
		names = append(names, likely)
	}
	for _, name := range names {
		isThisKey := newCondition(key, "is "+name, keyIsText && name == likely)
		e.updateKnownMap(m, name, e.choose(isThisKey, value, e.mapEntry(m, name)))
	}
	e.updateKnownMap(m, unknownEntriesKey, e.newUnknownEntries("set", unknownEntriesOf(m), key, value))
}

// newUnknownEntries returns the one value that stands for all entries of a map whose keys are unknown,
// after an operation. from has the previous such value, and then the operands.
func (e *Evaluator) newUnknownEntries(operation string, from ...any) *unknown {
	u := deriveUnknown(e.summarize(from), operation)
	u.standInIsFiller = false
	u.causes.tplActions = u.causes.tplActions.possiblyOutsideStandIn()
	u.aliases = e.aliasNodeFor(from...)
	return u
}
