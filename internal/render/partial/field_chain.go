package partial

import "reflect"

// evalFieldChain evaluates `.a.b.c` as text/template does, except that any value on the way may be
// unknown, or a choice of two values. The last name may be a method that takes the arguments.
func (e *Evaluator) evalFieldChain(receiver any, names []string, args []any) (any, error) {
	return e.evalFieldChainAt(receiver, names, args, true)
}

// evalFieldChainAt continues a chain. As in text/template, only the first receiver may be nil.
func (e *Evaluator) evalFieldChainAt(receiver any, names []string, args []any, isFirst bool) (any, error) {
	if len(names) == 0 {
		return receiver, nil
	}
	var lastNameArgs []any
	if len(names) == 1 {
		lastNameArgs = args
	}

	switch v := e.narrowToBranch(receiver).(type) {
	case nil:
		if isFirst {
			return nil, nil
		}
		return nil, e.errorf("nil pointer evaluating interface {}.%s", names[0])
	case *choice:
		return e.evalEachAlternative(v, func(side any) (any, error) { return e.evalFieldChainAt(side, names, args, isFirst) })
	case *unknown:
		return e.evalUnknownFieldChain(v, names, args, isFirst), nil
	default:
		next, err := e.evalField(v, names[0], lastNameArgs)
		if err != nil {
			return nil, err
		}
		return e.evalFieldChainAt(next, names[1:], args, false)
	}
}

// evalUnknownFieldChain evaluates a chain on an unknown value, which gives another one. The stand-in
// that is rendered for it comes from evaluating the same chain on v's stand-in.
//
// The exception is `.Capabilities.APIVersions.Has`, which is true for an API that is known to be served.
func (e *Evaluator) evalUnknownFieldChain(v *unknown, names []string, args []any, isFirst bool) any {
	isFromCapabilities := v.causes.Sources == Capability
	asksForAPI := isFromCapabilities && names[len(names)-1] == "Has" && len(args) == 1
	if asksForAPI {
		if api, ok := args[0].(string); ok && e.Served(api) {
			return true
		}
	}

	u := v
	for _, name := range names {
		sharedMaps := u.aliases.entry(name) // a later `set` on the entry may modify these
		u = derivePart(u, sharedMaps, "entry", name)
	}
	var standIns []any
	if len(args) > 0 {
		argsSummary := e.summarize(args)
		u = e.unknownMethodResult(v, u, argsSummary)
		standIns = argsSummary.standIn.([]any)
	}

	var err error
	if u.standIn, err = e.evalFieldChainAt(v.standIn, names, standIns, isFirst); err != nil {
		u.standIn, u.standInIsFiller = nil, true // no error, since the real value may have the field
	} else if asksForAPI && e.AssumeServed {
		u.standIn = true
	}
	return u
}

// unknownMethodResult returns the result of a call, which also depends on the arguments, and may be any
// map within the receiver.
func (e *Evaluator) unknownMethodResult(receiver, method, args *unknown) *unknown {
	result := deriveUnknown(method, "method", args.id)
	result.causes = result.causes.With(args.causes)
	result.causes.tplActions = result.causes.tplActions.possiblyOutsideStandIn()
	result.aliases = e.aliasNodeFor(receiver)
	return result
}

// evalField evaluates one name on a receiver that is not itself unknown.
func (e *Evaluator) evalField(receiver any, name string, args []any) (any, error) {
	if m, ok := receiver.(map[string]any); ok {
		return e.entryOrDefault(e.mapEntry(m, name), nil), nil
	}
	v := reflect.Indirect(reflect.ValueOf(receiver))
	if method := methodOf(receiver, name); method.IsValid() {
		if _, isValues := asMap(receiver); isValues && name == "AsMap" {
			return receiver, nil // .Values.AsMap is the same map, whose known entries must stay known
		}
		return e.callMethod(receiver, name, args)
	}
	switch v.Kind() {
	case reflect.Map:
		if m, ok := asMap(receiver); ok {
			return e.evalField(m, name, args)
		}
		return e.entryOrDefault(e.entryOf(receiver, name), reflect.Zero(v.Type().Elem()).Interface()), nil
	case reflect.Struct:
		if field := v.FieldByName(name); field.IsValid() && field.CanInterface() {
			return field.Interface(), nil
		}
	}
	return nil, e.errorf("can't evaluate field %s in type %T", name, receiver)
}

func methodOf(receiver any, name string) reflect.Value {
	v := reflect.ValueOf(receiver)
	if v.Kind() == reflect.Struct { // its methods may take a pointer
		pointer := reflect.New(v.Type())
		pointer.Elem().Set(v)
		v = pointer
	}
	return v.MethodByName(name)
}

// callMethod calls a method such as .Files.Get. The receiver counts as the first argument, so that
// unknown values within it make the result unknown too.
func (e *Evaluator) callMethod(receiver any, name string, args []any) (any, error) {
	call := func(all []any) (any, error) {
		self := all[0]
		if m, ok := asMap(self); ok { // a stand-in is a plain map, without the receiver's methods
			self = reflect.ValueOf(m).Convert(reflect.TypeOf(receiver)).Interface()
		}
		return e.invoke(name, methodOf(self, name), all[1:])
	}
	// A method counts as selecting, because its result may be a map within the receiver.
	return e.apply("method "+name, selecting, append([]any{receiver}, args...), call)
}
