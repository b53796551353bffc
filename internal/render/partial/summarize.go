package partial

import (
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strconv"
)

// summarize describes a template value, which may have unknown parts at any depth, as one unknown
// value. For `list 1 .secret`, where .secret is an encrypted text, that gives:
//
//	standIn   [1 "hidden"], a concrete value that Sprig's functions accept
//	id        a digest of 1 and of the ciphertext, by which revisions are compared
//	causes    Encrypted
//
// Any text in the value, even a known one or a map key, may later be passed to `tpl`, which runs the
// {{ actions }} in it. So causes.tplActions collects those from all parts. A stand-in is a filler if no
// probable value could be computed for some part.
//
// The result must not be modified.
func (e *Evaluator) summarize(v any) *unknown { return e.summarizeAt(v, 0) }

func (e *Evaluator) summarizeAt(v any, depth int) *unknown {
	e.chargeVisit(depth)
	v = e.narrowToBranch(v)
	if m, ok := asMap(v); ok {
		return e.summarizeMap(m, depth)
	}
	switch v := v.(type) {
	case *unknown:
		return withWritesSoFar(v) // The template may have modified it with `set` or `merge`.
	case Text:
		e.chargeHashing(v.size())
		return v.summary()
	case missing:
		return &unknown{id: "missing", standIn: v, mayBeMissing: true, shape: scalarShape}
	case *choice:
		return e.summarizeChoice(v, depth)
	case []any:
		return e.summarizeList(v, depth)
	}
	id := plainID(v)
	e.chargeHashing(len(id))
	return &unknown{id: hash(id), causes: Causes{tplActions: actionsIn(reflect.ValueOf(v))}, standIn: v, typeKnown: true, shape: shapeOf(v)}
}

// summarizeChoice takes the stand-in from the likely alternative, and everything else from both.
func (e *Evaluator) summarizeChoice(v *choice, depth int) *unknown {
	then, otherwise := bothSides(e, v, func(side any) *unknown { return e.summarizeAt(side, depth+1) })
	likely, unlikely := otherwise, then
	if v.when.holdsForStandIns() {
		likely, unlikely = then, otherwise
	}
	causes := v.when.causes.With(then.causes).With(otherwise.causes)
	// The real value may have the actions of the unlikely alternative, which the stand-in does not show.
	causes.tplActions |= unlikely.causes.tplActions.possiblyOutsideStandIn()
	return &unknown{
		id:              hash("choice", v.when.key(), then.id, otherwise.id),
		causes:          causes,
		standIn:         likely.standIn,
		standInIsFiller: likely.standInIsFiller,
		mayBeMissing:    then.mayBeMissing || otherwise.mayBeMissing,
		shape:           min(then.shape, otherwise.shape), // the less specific one
	}
}

func (e *Evaluator) summarizeList(list []any, depth int) *unknown {
	u := &unknown{typeKnown: true, shape: noMapShape}
	ids := append(make([]string, 0, 8), "list")
	items := make([]any, len(list))
	for i, item := range list {
		part := e.summarizeAt(item, depth+1)
		ids = append(ids, part.id)
		items[i] = part.standIn
		u.causes = u.causes.With(part.causes)
		u.standInIsFiller = u.standInIsFiller || part.standInIsFiller
	}
	u.id, u.standIn = hash(ids...), items
	return u
}

func (e *Evaluator) summarizeMap(m map[string]any, depth int) *unknown {
	u := &unknown{typeKnown: true, shape: anyShape} // The other shapes rule out a map.
	ids := append(make([]string, 0, 1+2*len(m)), "map")
	entries := make(map[string]any, len(m))
	for _, key := range slices.Sorted(maps.Keys(m)) {
		part := e.summarizeAt(m[key], depth+1)
		e.chargeHashing(len(key))
		ids = append(ids, key, part.id)
		u.causes = u.causes.With(part.causes)
		u.causes.tplActions |= actionsInText(key)
		if key != unknownEntriesKey && !isMissing(part.standIn) {
			entries[key] = part.standIn
			u.standInIsFiller = u.standInIsFiller || part.standInIsFiller
		}
	}
	u.id, u.standIn = hash(ids...), entries
	return u
}

// plainID identifies a value that holds nothing unknown.
func plainID(v any) string {
	switch v := v.(type) {
	case string:
		return "string " + v
	case bool:
		return "bool " + strconv.FormatBool(v)
	case int:
		return "int " + strconv.Itoa(v)
	case nil:
		return "<nil> null"
	case fmt.Stringer:
		return fmt.Sprintf("%T %v", v, v)
	}
	if text, err := json.Marshal(v); err == nil {
		return fmt.Sprintf("%T %s", v, text)
	}
	return fmt.Sprintf("%T %v", v, v)
}

func (e *Evaluator) isFullyKnown(v any) bool { return e.isFullyKnownAt(v, 0) }

func (e *Evaluator) isFullyKnownAt(v any, depth int) bool {
	e.chargeVisit(depth)
	if m, ok := asMap(v); ok {
		if m[unknownEntriesKey] != nil {
			return false
		}
		for _, entry := range m {
			if !e.isFullyKnownAt(entry, depth+1) {
				return false
			}
		}
	}
	list, _ := v.([]any)
	for _, item := range list {
		if !e.isFullyKnownAt(item, depth+1) {
			return false
		}
	}
	return !isSymbolic(v)
}

// maxDepth ends the walk of a value that contains itself.
const maxDepth = 200

// chargeVisit charges the budget for one value of a recursive walk. At a limit, the budget aborts the render.
func (e *Evaluator) chargeVisit(depth int) {
	if e.budget == nil {
		return
	}
	if depth > maxDepth {
		e.budget.Exceed("a value contains itself or exceeds the limit of %d levels", maxDepth)
	}
	e.budget.Visit(1)
}

// chargeHashing charges the budget for a text that goes into a digest.
func (e *Evaluator) chargeHashing(size int) {
	if e.budget != nil {
		e.budget.Read(size)
	}
}
