package partial

import (
	"reflect"
	"slices"
)

// listFunction handles Sprig's functions that do not look at the elements of a list. Sprig itself can run
// them on a list with unknown elements, so `last (list .secret "a")` is known to be "a". handled is false
// if the list itself is unknown, and for other functions.
func (e *Evaluator) listFunction(name string, args []any) (result any, handled bool, err error) {
	mustBeConcrete := args
	switch name {
	case "sortAlpha":
		if len(args) != 1 {
			return nil, false, nil
		}
		result, err = e.sortAlpha(args[0])
		return result, true, err
	case "list", "tuple":
		mustBeConcrete = nil
	case "append", "push", "prepend":
		mustBeConcrete = args[:min(1, len(args))]
	case "concat", "first", "last", "rest", "initial", "reverse", "slice", "len": // all arguments must be concrete
	default:
		return nil, false, nil
	}
	if slices.ContainsFunc(mustBeConcrete, isSymbolic) {
		return nil, false, nil
	}
	result, err = e.call(name, args)
	return result, true, err
}

// sortAlpha models Sprig's function, which sorts a []string in place and copies any other list.
//
//	{{ if .secret }}{{ $_ := sortAlpha $names }}{{ end }}
//
// Whether $names is sorted afterwards depends on an unknown value. Both sides of such a branch are evaluated,
// and a sort in place cannot be undone between them, so the evaluation gives up.
func (e *Evaluator) sortAlpha(list any) (any, error) {
	const name = "sortAlpha"
	// A choice is one of two lists, depending on an unknown condition.
	if c, ok := list.(*choice); ok && mayBeStringSlice(c) {
		return e.evalEachAlternative(c, func(side any) (any, error) { return e.sortAlpha(e.narrowToBranch(side)) })
	}
	if texts, ok := list.([]string); ok {
		if !slices.IsSorted(texts) && !e.isLocalToBranch(texts) {
			e.giveUp("a branch on a hidden input sorts a list that is also used outside it")
		}
		return e.call(name, []any{texts})
	}

	// Any other list gives a new one, which is unknown if an element is.
	const returnsNewList = building
	sorted, err := e.apply(name, returnsNewList, []any{list}, func(args []any) (any, error) {
		return e.call(name, []any{e.deepCopy(args[0])})
	})
	// An unknown list that a template computed may be a []string, which the real call would modify.
	// Record that as a write, which all variables that refer to the list then see.
	if u, ok := list.(*unknown); ok && mayBeStringSlice(u) && u.aliases != nil {
		e.noteWrite(u.aliases, digestOf(e.describeWrite(name, u.id)), e.newWriteWalk())
	}
	return sorted, err
}

func mayBeStringSlice(v any) bool {
	switch v := v.(type) {
	case *choice:
		return mayBeStringSlice(v.then) || mayBeStringSlice(v.otherwise)
	case *unknown:
		return !v.isRawChartValue // A list that comes straight from a values file is a []any.
	}
	_, ok := v.([]string)
	return ok
}

// isLocalToBranch reports whether the current branch created a list, so that a change needs no undo.
func (e *Evaluator) isLocalToBranch(texts []string) bool {
	if len(e.branches) == 0 {
		return true
	}
	list := e.allocations[reflect.ValueOf(texts).Pointer()]
	innermostBranch := e.branches[len(e.branches)-1]
	return list.createdAt > innermostBranch.startedAt
}
