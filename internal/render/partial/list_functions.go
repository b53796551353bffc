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

// sortAlpha models Sprig's function, which sorts a []string in place and copies any other list. Both
// sides of a branch on an unknown value are evaluated, and a sort in place cannot be undone between them.
func (e *Evaluator) sortAlpha(list any) (any, error) {
	const name = "sortAlpha"
	if c, ok := list.(*choice); ok && mayBeStringSlice(c) {
		return e.evalEachAlternative(c, func(side any) (any, error) { return e.sortAlpha(e.narrowToBranch(side)) })
	}
	if texts, ok := list.([]string); ok {
		if !slices.IsSorted(texts) && !e.isLocalToBranch(texts) {
			e.giveUp("a branch on a hidden input sorts a list that is also used outside it")
		}
		return e.call(name, []any{texts})
	}
	sorted, err := e.apply(name, building, []any{list}, func(args []any) (any, error) {
		return e.call(name, []any{e.deepCopy(args[0])})
	})
	// An unknown list that a template computed may be a []string, which the real call would modify.
	if u, ok := list.(*unknown); ok && !u.isRawChartValue && u.aliases != nil {
		e.noteWrite(u.aliases, e.describeWrite(name, u.id), map[*aliasNode]bool{})
	}
	return sorted, err
}

func mayBeStringSlice(v any) bool {
	switch v := v.(type) {
	case *choice:
		return mayBeStringSlice(v.then) || mayBeStringSlice(v.otherwise)
	case *unknown:
		return !v.isRawChartValue
	}
	_, ok := v.([]string)
	return ok
}

// isLocalToBranch reports whether the current branch created a list, so that a change needs no undo.
func (e *Evaluator) isLocalToBranch(texts []string) bool {
	if len(e.branches) == 0 {
		return true
	}
	return e.allocations[reflect.ValueOf(texts).Pointer()].createdAt > e.branches[len(e.branches)-1].startedAt
}
