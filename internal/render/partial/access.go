package partial

import (
	"maps"
	"reflect"
	"slices"
)

// This file reads fields and map entries while a Helm template is evaluated with partly unknown inputs.
// A value may be an *unknown, which has a stand-in (a concrete value used in the output), or a *choice
// between two values. narrowToBranch resolves a choice if the enclosing `if` has decided its condition.
// A map keeps an unknown value under unknownEntriesKey if it may have further entries.

// mapEntry returns the value under a key, or missing{}. A map with unknown entries may have any key.
func (e *Evaluator) mapEntry(m map[string]any, key string) any {
	if v, ok := m[key]; ok {
		return v
	}
	if rest, ok := m[unknownEntriesKey]; ok {
		return e.entryOf(rest, key)
	}
	return missing{}
}

// entryOf is mapEntry for any value. A value that is not a map gives missing{}.
func (e *Evaluator) entryOf(v any, key string) any {
	v = e.narrowToBranch(v)
	if m, ok := asMap(v); ok {
		return e.mapEntry(m, key)
	}
	switch v := v.(type) {
	case *choice:
		then, otherwise := bothSides(e, v, func(side any) any { return e.narrowToBranch(e.entryOf(side, key)) })
		return e.choose(v.when, then, otherwise)
	case *unknown:
		u := derivePart(v, v.aliases.entry(key), "entry", key)
		u.standIn = e.entryOf(v.standIn, key)
		u.optional = true
		return u
	}
	if m := reflect.ValueOf(v); m.Kind() == reflect.Map && m.Type().Key() == reflect.TypeFor[string]() {
		if found := m.MapIndex(reflect.ValueOf(key)); found.IsValid() {
			return found.Interface()
		}
	}
	return missing{}
}

// entryOrDefault returns a map entry, or fallback in the cases in which the entry is missing.
func (e *Evaluator) entryOrDefault(entry, fallback any) any {
	switch v := e.narrowToBranch(entry).(type) {
	case missing:
		return fallback
	case *choice:
		return e.choose(v.when, e.entryOrDefault(v.then, fallback), e.entryOrDefault(v.otherwise, fallback))
	case *unknown:
		if !v.optional {
			return v
		}
		value := *v
		value.optional = false
		if isMissing(v.standIn) {
			value.standIn = nil
		}
		if fallback == nil {
			return &value
		}
		return e.choose(e.existenceOf(v), &value, fallback)
	}
	return entry
}

// evalFieldChain evaluates `.a.b.c`. The last name may be a method that takes the arguments.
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
	var next any
	var err error
	switch v := e.narrowToBranch(receiver).(type) {
	case nil:
		if isFirst {
			return nil, nil
		}
		return nil, e.errorf("nil pointer evaluating interface {}.%s", names[0])
	case *choice:
		return e.evalEachSide(v, func(side any) (any, error) { return e.evalFieldChainAt(side, names, args, isFirst) })
	case *unknown:
		return e.evalUnknownFieldChain(v, names, args, isFirst), nil
	default:
		next, err = e.evalField(v, names[0], lastNameArgs)
	}
	if err != nil {
		return nil, err
	}
	return e.evalFieldChainAt(next, names[1:], args, false)
}

// evalUnknownFieldChain derives a new unknown value, whose stand-in is the chain evaluated on v's
// stand-in. `.Capabilities.APIVersions.Has` is simply true for an API that is known to be served.
func (e *Evaluator) evalUnknownFieldChain(v *unknown, names []string, args []any, isFirst bool) any {
	asksForAPI := names[len(names)-1] == "Has" && len(args) == 1 && v.causes.Sources == Capability
	if asksForAPI {
		if api, ok := args[0].(string); ok && e.Served(api) {
			return true
		}
	}

	u := v
	for _, name := range names {
		u = derivePart(u, u.aliases.entry(name), "entry", name)
	}
	var standIns []any
	if len(args) > 0 {
		argsSummary := e.summarize(args)
		u = derive(u, "method", argsSummary.id)
		u.causes = u.causes.With(argsSummary.causes)
		u.causes.actions = u.causes.actions.derived()
		u.aliases = e.aliasNodeFor(v)
		standIns = argsSummary.standIn.([]any)
	}

	var err error
	if u.standIn, err = e.evalFieldChainAt(v.standIn, names, standIns, isFirst); err != nil {
		u.standIn, u.arbitraryStandIn = nil, true
	} else if asksForAPI && e.AssumeServed {
		u.standIn = true
	}
	return u
}

// evalField evaluates one name on a receiver that is not itself unknown.
func (e *Evaluator) evalField(receiver any, name string, args []any) (any, error) {
	if m, ok := receiver.(map[string]any); ok {
		return e.entryOrDefault(e.mapEntry(m, name), nil), nil
	}
	v := reflect.Indirect(reflect.ValueOf(receiver))
	if method := methodOf(receiver, name); method.IsValid() {
		if _, isValues := asMap(receiver); isValues && name == "AsMap" {
			return receiver, nil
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

func (e *Evaluator) callMethod(receiver any, name string, args []any) (any, error) {
	call := func(all []any) (any, error) {
		self := all[0]
		if m, ok := asMap(self); ok { // a stand-in is a plain map, without the receiver's methods
			self = reflect.ValueOf(m).Convert(reflect.TypeOf(receiver)).Interface()
		}
		return e.invoke(name, methodOf(self, name), all[1:])
	}
	return e.apply("method "+name, selecting, append([]any{receiver}, args...), call)
}

// keysOnly returns a map with the keys of m and true for each value.
func (e *Evaluator) keysOnly(m map[string]any) map[string]any {
	out := make(map[string]any, len(m))
	for key, entry := range m {
		if key == unknownEntriesKey {
			out[key] = entry
		} else if exists := e.existenceOf(entry); !exists.isConstant(false) {
			out[key] = e.choose(exists, true, missing{})
		}
	}
	return out
}

// asReadableMap returns a value as a map, or false if it cannot be one. An unknown value may have any entry.
func (e *Evaluator) asReadableMap(v any) (map[string]any, bool) {
	v = e.narrowToBranch(v)
	if m, ok := asMap(v); ok || v == nil || isMissing(v) {
		return m, true
	}
	out := map[string]any{}
	switch v := v.(type) {
	case *unknown:
		standIn, _ := asMap(v.standIn)
		for key := range standIn {
			out[key] = e.entryOf(v, key)
		}
		out[unknownEntriesKey] = withEditsAtRead(v)
	case *choice:
		allMaps := true
		then, otherwise := bothSides(e, v, func(side any) map[string]any {
			m, ok := e.asReadableMap(side)
			allMaps = allMaps && ok
			return m
		})
		if !allMaps {
			return e.asReadableMap(e.toUnknown(v))
		}
		for _, key := range sortedKeys(then, otherwise) {
			out[key] = e.choose(v.when, e.mapEntry(then, key), e.mapEntry(otherwise, key))
		}
		if then[unknownEntriesKey] != nil || otherwise[unknownEntriesKey] != nil {
			out[unknownEntriesKey] = e.choose(v.when, unknownEntriesOf(then), unknownEntriesOf(otherwise))
		}
	default:
		return nil, false
	}
	return out, true
}

func unknownEntriesOf(m map[string]any) any {
	if rest, ok := m[unknownEntriesKey]; ok {
		return rest
	}
	return missing{}
}

func sortedKeys(all ...map[string]any) []string {
	var keys []string
	for _, m := range all {
		keys = slices.AppendSeq(keys, maps.Keys(m))
	}
	slices.Sort(keys)
	return slices.DeleteFunc(slices.Compact(keys), func(key string) bool { return key == unknownEntriesKey })
}
