package partial

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
)

// evalFunction calls a template function with arguments that may be unknown, or a choice between two
// values. Functions that only pass values on, such as `default`, are modelled here, so that the known
// parts of their arguments stay known. The others give an unknown result if any argument is partly unknown.
func (e *Evaluator) evalFunction(name string, args []any) (any, error) {
	for i := range args {
		args[i] = e.narrowToBranch(args[i])
	}
	if functionClasses[name] == unclassified {
		e.giveUp("it is unknown what the function %s does with its arguments", name)
	}
	name = withoutMustPrefix(name)
	for _, family := range []func(string, []any) (any, bool, error){e.logicFunction, e.mapFunction, e.listFunction, e.textFunction} {
		if result, handled, err := family(name, args); handled {
			return result, err
		}
	}
	if functionClasses[name] == modelled {
		return nil, e.errorf("wrong number of args for %s", name)
	}
	return e.applyByClass(name, args)
}

// withoutMustPrefix maps a modelled function such as mustMerge to merge. They differ only in how they fail.
func withoutMustPrefix(name string) string {
	switch name {
	case "mustMerge", "mustMergeOverwrite", "mustDeepCopy", "mustAppend", "mustPush", "mustPrepend", "mustFirst", "mustLast", "mustToYaml", "mustToJson":
		return strings.ToLower(name[4:5]) + name[5:]
	}
	return name
}

func (e *Evaluator) applyByClass(name string, args []any) (any, error) {
	return e.apply(name, functionClasses[name], args, func(args []any) (any, error) { return e.call(name, args) })
}

// apply computes an operation. If an argument is partly unknown, so is the result, and the operation
// runs on the stand-ins (the concrete values used in place of unknown ones) to give the result's stand-in.
func (e *Evaluator) apply(name string, c functionClass, args []any, operation func([]any) (any, error)) (any, error) {
	if e.isFullyKnown(args) {
		return operation(args)
	}
	argsSummary := e.summarize(args)
	standIns := argsSummary.standIn.([]any)
	for i, arg := range args {
		if standIns[i] == nil && isSymbolic(arg) && argsSummary.arbitraryStandIn {
			standIns[i] = fillerText
		}
	}

	u := derive(argsSummary, name)
	u.causes.actions = actionsInResult(name, args, u.causes.actions)
	var err error
	if u.standIn, err = operation(standIns); err != nil {
		u.standIn = nil
		u.arbitraryStandIn = true
		u.causes.actions = u.causes.actions.derived()
	}

	// Record which maps the result may refer to, in case the template modifies it later.
	switch c {
	case computing: // a scalar, which holds no map
		u.shape = scalarShape
	case building: // a new value, which shares no map with the arguments
		u.aliases = newAliasNode(e.nextTimestamp())
	default:
		u.aliases = e.aliasNodeFor(args...)
	}
	if slices.Contains(selectorFunctions, name) {
		u.possibleTexts = e.visibleTexts(args[0])
	}
	// These never turn a text into an empty one.
	if slices.Contains([]string{"b64enc", "quote", "squote", "upper", "lower", "sha256sum"}, name) && len(args) == 1 {
		source, _ := args[0].(*unknown)
		u.nonEmpty = source != nil && source.nonEmpty && source.typeKnown
		u.typeKnown = u.nonEmpty
	}
	return u, nil
}

// call invokes a function with the arguments as they are.
func (e *Evaluator) call(name string, args []any) (any, error) {
	function := e.functions[name]
	if function == nil {
		function = func(args ...any) (any, error) { return e.CallOther(name, args) }
	}
	result, err := e.invoke(name, reflect.ValueOf(function), args)
	if m, ok := result.(map[string]any); ok && name == "dict" {
		e.trackNewMap(m)
	}
	if functionClasses[name] == building {
		e.trackNewValue(result)
	}
	if chunks, ok := result.([][]any); ok { // unknown values are found only in plain lists
		result = plainList(chunks)
	}
	return result, err
}

// invoke converts arguments and results as text/template does.
func (e *Evaluator) invoke(name string, function reflect.Value, args []any) (result any, err error) {
	t := function.Type()
	fixed := t.NumIn()
	if t.IsVariadic() {
		fixed--
	}
	if len(args) < fixed || len(args) > fixed && !t.IsVariadic() {
		return nil, e.errorf("wrong number of args for %s: want %d got %d", name, fixed, len(args))
	}
	in := make([]reflect.Value, len(args))
	for i, arg := range args {
		want := t.In(min(i, t.NumIn()-1))
		if i >= fixed {
			want = want.Elem()
		}
		if in[i], err = e.convert(arg, want); err != nil {
			return nil, err
		}
	}
	defer func() {
		if cause := recover(); cause != nil {
			result, err = nil, e.errorf("error calling %s: %v", name, cause)
		}
	}()
	out := function.Call(in)
	if len(out) == 2 && !out[1].IsNil() {
		return nil, e.errorf("error calling %s: %v", name, out[1].Interface())
	}
	return out[0].Interface(), nil
}

func (e *Evaluator) convert(arg any, want reflect.Type) (reflect.Value, error) {
	v, zero := reflect.ValueOf(arg), reflect.Zero(want)
	switch {
	case arg == nil && slices.Contains([]reflect.Kind{reflect.Interface, reflect.Map, reflect.Slice, reflect.Pointer}, want.Kind()):
		return zero, nil
	case arg == nil:
		return v, e.errorf("invalid value; expected %s", want)
	case v.Type().AssignableTo(want):
		return v, nil
	case v.Kind() == reflect.Int && (zero.CanInt() || zero.CanUint() || zero.CanFloat()): // a constant takes the type that is wanted
		return v.Convert(want), nil
	case v.Kind() == reflect.Pointer && v.Type().Elem().AssignableTo(want):
		return v.Elem(), nil
	}
	return v, e.errorf("wrong type for value; expected %s; got %s", want, v.Type())
}

// logicFunction models conditions, defaults, failures, type tests and `lookup`.
func (e *Evaluator) logicFunction(name string, args []any) (result any, handled bool, err error) {
	switch n := len(args); {
	case (name == "not" || name == "empty") && n == 1:
		result = e.conditionValue(e.truthOf(args[0]).not())
	case name == "default" && n == 2:
		result = e.choose(e.truthOf(args[1]), args[1], args[0])
	case name == "coalesce":
		for _, arg := range slices.Backward(args) {
			result = e.choose(e.truthOf(arg), arg, result)
		}
	case name == "ternary" && n == 3 && isSymbolic(args[2]):
		result = e.choose(e.branchCondition(args[2]), args[0], args[1])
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
		return e.evalEachSide(v, func(side any) (any, error) { return e.required(message, side) })
	case *unknown:
		if v.standIn == nil || same(v.standIn, "") {
			assumedPresent := *v
			assumedPresent.standIn, assumedPresent.arbitraryStandIn = nil, true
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
func (e *Evaluator) typeFunction(name string, leading []any, v any) (any, error) {
	switch u := e.narrowToBranch(v).(type) {
	case *choice:
		return e.evalEachSide(u, func(side any) (any, error) { return e.typeFunction(name, leading, side) })
	case Text:
		v = ""
	case *unknown:
		v = u
		if u.typeKnown {
			v = u.standIn
		}
	default:
		v = u
	}
	args := append(slices.Clone(leading), v)
	if slices.ContainsFunc(args, isSymbolic) {
		return e.applyByClass(name, args)
	}
	return e.call(name, args)
}

// listFunction handles the functions that do not look at the elements of a list.
func (e *Evaluator) listFunction(name string, args []any) (result any, handled bool, err error) {
	inspected := args
	switch name {
	case "sortAlpha":
		if len(args) != 1 {
			return nil, false, nil
		}
		result, err = e.sortAlpha(args[0])
		return result, true, err
	case "list", "tuple":
		inspected = nil
	case "append", "push", "prepend":
		inspected = args[:min(1, len(args))]
	case "concat", "first", "last", "rest", "initial", "reverse", "slice", "len": // all arguments must be concrete
	default:
		return nil, false, nil
	}
	if slices.ContainsFunc(inspected, isSymbolic) {
		return nil, false, nil
	}
	result, err = e.call(name, args)
	return result, true, err
}

// sortAlpha models Sprig's function, which sorts a []string in place and copies any other list.
func (e *Evaluator) sortAlpha(list any) (any, error) {
	const name = "sortAlpha"
	if c, ok := list.(*choice); ok && mayBeStringSlice(c) {
		return e.evalEachSide(c, func(side any) (any, error) { return e.sortAlpha(e.narrowToBranch(side)) })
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
	if u, ok := list.(*unknown); ok && !u.rawInput && u.aliases != nil {
		e.noteWrite(u.aliases, e.describeWrite(name, u.id), map[*aliasNode]bool{})
	}
	return sorted, err
}

func mayBeStringSlice(v any) bool {
	switch v := v.(type) {
	case *choice:
		return mayBeStringSlice(v.then) || mayBeStringSlice(v.otherwise)
	case *unknown:
		return !v.rawInput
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
