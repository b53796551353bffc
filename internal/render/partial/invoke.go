package partial

import (
	"reflect"
	"slices"
)

// call invokes the real Go function behind a template function, with the arguments as they are. It
// registers the maps that the function creates, since a branch need not undo writes to its own maps.
func (e *Evaluator) call(name string, args []any) (any, error) {
	if result, ok := commonBuiltin(name, args); ok {
		return result, nil
	}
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

// commonBuiltin answers the most frequent calls, such as `index . 0`, without reflection.
func commonBuiltin(name string, args []any) (result any, ok bool) {
	if len(args) != 2 {
		return nil, false
	}
	switch name {
	case "index":
		list, _ := args[0].([]any)
		if i, isInt := args[1].(int); isInt && i >= 0 && i < len(list) {
			if _, isChunks := list[i].([][]any); !isChunks {
				return list[i], true
			}
		}
	case "eq":
		if allStrings(args) {
			return args[0] == args[1], true
		}
	}
	return nil, false
}

// invoke converts arguments and results as text/template does.
func (e *Evaluator) invoke(name string, function reflect.Value, args []any) (result any, err error) {
	defer func() {
		if cause := recover(); cause != nil {
			result, err = nil, e.errorf("error calling %s: %v", name, cause)
		}
	}()
	if result, called := callDirectly(function.Interface(), args); called {
		return result, nil
	}

	t := function.Type()
	fixed := t.NumIn()
	if t.IsVariadic() {
		fixed--
	}
	if len(args) < fixed || len(args) > fixed && !t.IsVariadic() {
		return nil, e.errorf("wrong number of args for %s: want %d got %d", name, fixed, len(args))
	}
	in := slices.Grow(make([]reflect.Value, 0, 8), len(args))[:len(args)]
	for i, arg := range args {
		want := t.In(min(i, t.NumIn()-1))
		if i >= fixed {
			want = want.Elem()
		}
		if in[i], err = e.convert(arg, want); err != nil {
			return nil, err
		}
	}
	out := function.Call(in)
	if len(out) == 2 && !out[1].IsNil() {
		return nil, e.errorf("error calling %s: %v", name, out[1].Interface())
	}
	return out[0].Interface(), nil
}

// callDirectly avoids reflection for common signatures, if no argument needs a conversion.
func callDirectly(function any, args []any) (result any, called bool) {
	switch f := function.(type) {
	case func(...any) []any:
		return f(append(make([]any, 0, len(args)), args...)...), true // `list` returns the slice that it gets
	case func(...any) map[string]any:
		return f(args...), true
	case func(...any) string:
		return f(args...), true
	case func(any) string:
		if len(args) == 1 {
			return f(args[0]), true
		}
	case func(string) string:
		if len(args) == 1 && allStrings(args) {
			return f(args[0].(string)), true
		}
	case func(string, any) bool:
		if len(args) == 2 && allStrings(args[:1]) {
			return f(args[0].(string), args[1]), true
		}
	}
	return nil, false
}

func (e *Evaluator) convert(arg any, want reflect.Type) (reflect.Value, error) {
	v := reflect.ValueOf(arg)
	if arg != nil && v.Type().AssignableTo(want) {
		return v, nil
	}
	zero := reflect.Zero(want)
	switch {
	case arg == nil && slices.Contains([]reflect.Kind{reflect.Interface, reflect.Map, reflect.Slice, reflect.Pointer}, want.Kind()):
		return zero, nil
	case arg == nil:
		return v, e.errorf("invalid value; expected %s", want)
	case v.Kind() == reflect.Int && (zero.CanInt() || zero.CanUint() || zero.CanFloat()): // a constant takes the type that is wanted
		return v.Convert(want), nil
	case v.Kind() == reflect.Pointer && v.Type().Elem().AssignableTo(want):
		return v.Elem(), nil
	}
	return v, e.errorf("wrong type for value; expected %s; got %s", want, v.Type())
}
