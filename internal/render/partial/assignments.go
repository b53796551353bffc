package partial

import "reflect"

// If the condition of a template's `if` is unknown, both sides are evaluated, and the second must not
// see what the first assigned. So each branch keeps an undo log. Variables and maps that the branch
// itself created need no undo, and a logical clock tells them from older ones.

type variable struct {
	name      string
	value     any
	createdAt int
}

// location is what a template can assign to: a variable, or else the entry of a map. It has the map's
// address, since Go cannot compare maps.
type location struct {
	variable   *variable
	mapAddress uintptr
	key        string
}

func (l location) isVariable() bool { return l.variable != nil }

// write is an assignment within a branch, with what is needed to undo it and to apply it again.
type write struct {
	location      location
	before, after any
	// targetMap is the map of the location, and existed says whether it had the key. Both are unset for
	// a variable.
	targetMap map[string]any
	existed   bool
}

func (e *Evaluator) assign(v *variable, value any) {
	e.recordWrite(&write{location: location{variable: v}, before: v.value}, v.createdAt)
	v.value = value
}

// setEntry assigns to a map entry, or deletes it if the value is missing{}.
func (e *Evaluator) setEntry(m map[string]any, key string, value any) {
	before, existed := m[key]
	if existed && same(before, value) {
		return
	}
	w := &write{location: location{mapAddress: address(m), key: key}, targetMap: m, before: before, existed: existed}
	e.recordWrite(w, e.allocations[address(m)].createdAt)

	// If unreadable values may add to the map, an absent key may be one of theirs. Such a map must store
	// missing{} to remember a deletion.
	allKeysAreKnown := m[unknownEntriesKey] == nil
	if isMissing(value) && allKeysAreKnown {
		delete(m, key)
	} else {
		m[key] = value
	}
}

// recordWrite remembers the first write of the current branch to a location that is older than the branch.
func (e *Evaluator) recordWrite(w *write, createdAt int) {
	if len(e.branches) == 0 {
		return
	}
	b := e.branches[len(e.branches)-1]
	if createdAt > b.startedAt || b.writesByLocation[w.location] != nil {
		return
	}
	if b.writesByLocation == nil {
		b.writesByLocation = map[location]*write{}
	}
	b.writesByLocation[w.location] = w
	b.writes = append(b.writes, w)
}

// undoWrites saves the last value of each location that a branch assigned to, and restores the old one.
func (e *Evaluator) undoWrites(b *branch) {
	for _, w := range b.writes {
		w.after = e.currentValue(w)
	}
	for _, w := range b.writes {
		switch {
		case w.location.isVariable():
			w.location.variable.value = w.before
		case w.existed:
			w.targetMap[w.location.key] = w.before
		default:
			delete(w.targetMap, w.location.key)
		}
	}
}

// currentValue reads the location of a write.
func (e *Evaluator) currentValue(w *write) any {
	if w.location.isVariable() {
		return w.location.variable.value
	}
	if w.location.key != unknownEntriesKey {
		return e.mapEntry(w.targetMap, w.location.key)
	}

	// The write is to the one value that stands for all entries of the map whose keys are unknown.
	if unknownEntries := w.targetMap[unknownEntriesKey]; unknownEntries != nil {
		return unknownEntries
	}
	return missing{}
}

func (e *Evaluator) writeToLocation(w *write, value any) {
	if w.location.isVariable() {
		e.assign(w.location.variable, value)
	} else {
		e.setEntry(w.targetMap, w.location.key, value)
	}
}

// allocation records when a map or list was created. It keeps the value alive, so that its address
// stays unique.
type allocation struct {
	value     any
	createdAt int
}

func address(m map[string]any) uintptr { return reflect.ValueOf(m).Pointer() }

func (e *Evaluator) nextTimestamp() int {
	e.clock++
	return e.clock
}

// trackNewMap records when a map was created.
func (e *Evaluator) trackNewMap(m map[string]any) map[string]any {
	if len(e.branches) > 0 {
		e.allocations[address(m)] = allocation{m, e.nextTimestamp()}
	}
	return m
}

// trackNewValue records when the maps and string slices in a fully known value were created.
func (e *Evaluator) trackNewValue(v any) any {
	if len(e.branches) == 0 {
		return v
	}
	switch v := v.(type) {
	case map[string]any:
		for _, entry := range e.trackNewMap(v) {
			e.trackNewValue(entry)
		}
	case []any:
		for _, item := range v {
			e.trackNewValue(item)
		}
	case []string: // sortAlpha modifies these in place
		e.allocations[reflect.ValueOf(v).Pointer()] = allocation{v, e.nextTimestamp()}
	}
	return v
}
