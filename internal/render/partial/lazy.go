package partial

import "text/template/parse"

// This file models a map that a chart creates on first use:
//
//	{{ if not $.cache }}{{ $_ := set $ "cache" dict }}{{ end }}
//
// With unknown conditions, each branch and iteration that may be the first would make its own map,
// until there are too many to track. A real render makes only one, so one shared map stands for all.

// lazyMap is the shared map for one entry of owner. Sharing is sound as long as nothing else is
// assigned to the entry: a render in which the entry is missing has not used the map yet.
type lazyMap struct {
	// owner is kept alive, so that no other map gets its address.
	owner, entries map[string]any
	// nonEmpty answers `if $.cache`. The entries cannot: if one branch adds the key a and the other adds b,
	// neither key is certain, although the map certainly has one.
	//
	// It starts as true, becomes false in a branch that creates the map, and true again with the first entry.
	// It is a template variable, so that the evaluator keeps its value for each branch.
	nonEmpty *variable
	// sharingEnded is true once the entry got another value, or the map may have lost an entry.
	sharingEnded bool
}

// setsEmptyDict reports whether the last operand of `set` makes a map that nothing else refers to.
func setsEmptyDict(function string, operands []parse.Node) bool {
	if function != "set" || len(operands) != 3 {
		return false
	}
	if pipe, ok := operands[2].(*parse.PipeNode); ok && (len(pipe.Cmds) != 1 || len(pipe.Cmds[0].Args) != 1) {
		return false // Printing a long pipeline is costly.
	}
	value := operands[2].String()
	return value == "dict" || value == "(dict)"
}

// emptyMapFor returns the map to assign for `set target key dict`: the shared one, or else newMap.
func (e *Evaluator) emptyMapFor(target, key, newMap any) any {
	targetInThisBranch := e.narrowToBranch(target)
	owner, _ := asMap(targetInThisBranch)
	name, keyIsText := key.(string)
	underUnknownCondition := len(e.branches) > 0
	if owner == nil || !keyIsText || !underUnknownCondition {
		return newMap
	}
	entryIsCertainlyMissing := e.existenceOf(e.mapEntry(owner, name)).isConstant(false)
	if !entryIsCertainlyMissing { // The chart may be resetting a map that it has used.
		return newMap
	}
	entry := location{mapAddress: address(owner), key: name}
	lazy := e.lazyByEntry[entry]
	if lazy == nil {
		lazy = e.newLazyMap(owner, entry)
	}
	if lazy.sharingEnded {
		return newMap
	}
	e.assign(lazy.nonEmpty, false)
	return lazy.entries
}

// newLazyMap registers the shared map for an entry.
//
// Before the evaluator runs an `else`, it undoes the writes of the `if`, but only in maps that existed
// before the `if`. That must include the shared map, so it is backdated to the creation of its owner.
func (e *Evaluator) newLazyMap(owner map[string]any, entry location) *lazyMap {
	createdAt := e.allocations[address(owner)].createdAt
	lazy := &lazyMap{owner: owner, entries: map[string]any{}, nonEmpty: &variable{value: true, createdAt: createdAt}}
	e.allocations[address(lazy.entries)] = allocation{lazy.entries, createdAt}
	e.lazyByEntry[entry] = lazy
	e.lazyByAddress[address(lazy.entries)] = lazy
	return lazy
}

// lazyMapAt returns the shared map of a location, or nil if it has none.
func (e *Evaluator) lazyMapAt(at location) map[string]any {
	lazy := e.lazyByEntry[at]
	if lazy == nil || lazy.sharingEnded {
		return nil
	}
	return lazy.entries
}

// isFilledLazyMap reports whether a map is a lazy one that certainly has an entry.
func (e *Evaluator) isFilledLazyMap(m map[string]any) bool {
	lazy := e.lazyByAddress[address(m)]
	if lazy == nil || lazy.sharingEnded {
		return false
	}
	return e.truthOf(lazy.nonEmpty.value).isConstant(true)
}

// updateLazyMaps is called for the write m[key] = value.
func (e *Evaluator) updateLazyMaps(m map[string]any, key string, value any) {
	// The write may replace a lazy map, as `set $ "cache" $other` does.
	replaced := e.lazyByEntry[location{mapAddress: address(m), key: key}]
	if replaced != nil && !same(value, replaced.entries) {
		e.endSharing(replaced)
	}

	// It may also go into a lazy map, as `set $.cache "a" 1` and `unset $.cache "a"` do.
	written := e.lazyByAddress[address(m)]
	if written == nil {
		return
	}
	keyIsKnown := key != unknownEntriesKey
	certainlyAddsEntry := keyIsKnown && e.existenceOf(value).isConstant(true)
	if certainlyAddsEntry {
		e.assign(written.nonEmpty, true)
	} else {
		e.endSharing(written)
	}
}

// endSharing stops the use of a shared map. A running `range` that began after the map's creation may have
// relied on it. That loop finds the creation time in unsharedMapTimes, and is then evaluated again.
func (e *Evaluator) endSharing(lazy *lazyMap) {
	if !lazy.sharingEnded {
		lazy.sharingEnded = true
		e.unsharedMapTimes = append(e.unsharedMapTimes, lazy.nonEmpty.createdAt)
	}
}
