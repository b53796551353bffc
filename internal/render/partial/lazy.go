package partial

import "text/template/parse"

// This file models a map that a chart creates on first use:
//
//	{{ if not $.cache }}{{ $_ := set $ "cache" dict }}{{ end }}
//
// Each branch and each iteration that may be the first would make a map of its own, until there
// are too many to keep apart. A real render makes only one, so one map stands for them all.

// lazyMap is the map of one entry. As long as only this map is assigned to the entry, a render
// in which the entry is missing has not used the map yet.
type lazyMap struct {
	// owner is kept alive, so that no other map gets its address.
	owner, entries map[string]any
	// filled is true if the map has an entry, or is not made yet. The conditions of its entries
	// would not show that the chart never leaves it empty.
	filled *variable
	// retired is true once the entry got another value, or the map may have lost an entry.
	retired bool
}

// setsEmptyDict reports whether the last operand of `set` makes a map that nothing else refers to.
func setsEmptyDict(function string, operands []parse.Node) bool {
	if function != "set" || len(operands) != 3 {
		return false
	}
	value := operands[2].String()
	return value == "dict" || value == "(dict)"
}

// emptyMapFor returns the map to assign to an entry, in place of the given new one.
func (e *Evaluator) emptyMapFor(target, key, created any) any {
	owner, _ := asMap(e.resolve(target))
	name, named := key.(string)
	if owner == nil || !named || len(e.branches) == 0 {
		return created
	}
	if !e.exists(e.entry(owner, name)).is(false) {
		return created
	}
	at := place{dict: address(owner), key: name}
	lazy := e.lazyByEntry[at]
	if lazy == nil {
		// It is as old as its owner, so that the same branches undo the writes to both.
		born := e.births[address(owner)].time
		lazy = &lazyMap{owner: owner, entries: map[string]any{}, filled: &variable{value: true, born: born}}
		e.births[address(lazy.entries)] = birth{lazy.entries, born}
		e.lazyByEntry[at], e.lazyByAddress[address(lazy.entries)] = lazy, lazy
	}
	if lazy.retired {
		return created
	}
	e.assign(lazy.filled, false)
	return lazy.entries
}

// lazyMapAt returns the only map that a place can hold, or nil.
func (e *Evaluator) lazyMapAt(at place) map[string]any {
	lazy := e.lazyByEntry[at]
	if lazy == nil || lazy.retired {
		return nil
	}
	return lazy.entries
}

// isFilledLazyMap reports whether a map is a lazy one that certainly has an entry.
func (e *Evaluator) isFilledLazyMap(m map[string]any) bool {
	lazy := e.lazyByAddress[address(m)]
	if lazy == nil || lazy.retired {
		return false
	}
	return e.truth(lazy.filled.value).is(true)
}

// updateLazyMaps notes a write to a lazy map, or to the entry that holds one.
func (e *Evaluator) updateLazyMaps(m map[string]any, key string, value any) {
	held := e.lazyByEntry[place{dict: address(m), key: key}]
	if held != nil && !same(value, held.entries) {
		e.retire(held)
	}
	written := e.lazyByAddress[address(m)]
	switch {
	case written == nil:
	case key != restKey && e.exists(value).is(true):
		e.assign(written.filled, true)
	default:
		e.retire(written)
	}
}

func (e *Evaluator) retire(lazy *lazyMap) {
	if !lazy.retired {
		lazy.retired = true
		e.retiredBirths = append(e.retiredBirths, lazy.filled.born)
	}
}
