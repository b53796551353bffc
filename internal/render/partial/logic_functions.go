package partial

import (
	"fmt"
	"slices"
)

// logicFunction models conditions, defaults, failures, type tests and `lookup` for arguments that may be
// unknown. For example, `default "small" .size` gives the choice `.size ? .size : "small"`, in which
// "small" stays known. handled is false for any other call.
func (e *Evaluator) logicFunction(name string, args []any) (result any, handled bool, err error) {
	switch n := len(args); {
	case (name == "not" || name == "empty") && n == 1:
		result = e.conditionValue(e.truthOf(args[0]).not())
	case name == "default" && n == 2:
		fallback, given := args[0], args[1]
		result = e.choose(e.truthOf(given), given, fallback)
	case name == "coalesce":
		for _, arg := range slices.Backward(args) {
			result = e.choose(e.truthOf(arg), arg, result)
		}
	case name == "ternary" && n == 3 && isSymbolic(args[2]):
		ifTrue, ifFalse, test := args[0], args[1], args[2]
		result = e.choose(e.branchCondition(test), ifTrue, ifFalse)
	case name == "ternary" && n == 3:
		result, err = e.call(name, args)
	case name == "required" && n == 2:
		result, err = e.required(args[0], args[1])
	case name == "fail" && n == 1:
		err = e.failure(args[0])
	case slices.Contains([]string{"kindIs", "kindOf", "typeIs", "typeIsLike", "typeOf"}, name) && n > 0:
		result, err = e.typeFunction(name, args[:n-1], args[n-1])
	case name == "lookup" && n == 4:
		result = e.evalLookup(args)
	default:
		return nil, false, nil
	}
	return result, true, err
}

func (e *Evaluator) failure(message any) error {
	failed := e.errorf("%s", fmt.Sprint(e.summarize(message).standIn))
	failed.Err = ErrRequested
	return failed
}

// required assumes that an unknown value is set, since Helm would apply nothing otherwise.
func (e *Evaluator) required(message, v any) (any, error) {
	switch v := e.narrowToBranch(v).(type) {
	case *choice:
		return e.evalEachAlternative(v, func(side any) (any, error) { return e.required(message, side) })
	case *unknown:
		// The stand-in is rendered in place of the value. An empty one cannot be right, so it is no longer
		// taken for the probable value.
		if v.standIn == nil || same(v.standIn, "") {
			assumedPresent := *v
			assumedPresent.standIn, assumedPresent.standInIsFiller = nil, true
			return &assumedPresent, nil
		}
	case nil:
		return nil, e.failure(message)
	case string:
		if v == "" {
			return nil, e.failure(message)
		}
	}
	return v, nil
}

// typeFunction evaluates a function such as kindIs on v. The result is known if only v's content is unknown.
// leading are the arguments before v, such as "map" in `kindIs "map" v`.
func (e *Evaluator) typeFunction(name string, leading []any, v any) (any, error) {
	subject := e.narrowToBranch(v)
	switch value := subject.(type) {
	case *choice:
		return e.evalEachAlternative(value, func(side any) (any, error) { return e.typeFunction(name, leading, side) })
	case Text:
		subject = "" // Template output is a string, whatever unknown parts it has.
	case *unknown:
		if value.typeKnown {
			subject = value.standIn // It has the type of the real value.
		}
	}
	args := append(slices.Clone(leading), subject)
	if slices.ContainsFunc(args, isSymbolic) {
		return e.applyOpaque(name, args)
	}
	return e.call(name, args)
}
