package partial

import (
	"maps"
	"reflect"
	"slices"
)

// entry returns what a map holds under a key, which may be missing.
func (e *Evaluator) entry(m map[string]any, key string) any {
	if v, ok := m[key]; ok {
		return v
	}
	if rest, ok := m[restKey]; ok {
		return e.entryOf(rest, key)
	}
	return missing{}
}

// entryOf is entry for any value. What is no map has no entries.
func (e *Evaluator) entryOf(v any, key string) any {
	v = e.resolve(v)
	if m, ok := asMap(v); ok {
		return e.entry(m, key)
	}
	switch v := v.(type) {
	case *choice:
		then, otherwise := bothSides(e, v, func(side any) any { return e.resolve(e.entryOf(side, key)) })
		return e.choose(v.when, then, otherwise)
	case *unknown:
		u := part(v, v.contents.entry(key), "entry", key)
		u.standIn, u.optional = e.entryOf(v.standIn, key), true
		return u
	}
	if m := reflect.ValueOf(v); m.Kind() == reflect.Map && m.Type().Key() == reflect.TypeFor[string]() {
		if found := m.MapIndex(reflect.ValueOf(key)); found.IsValid() {
			return found.Interface()
		}
	}
	return missing{}
}

// orElse turns the entry of a map into a value.
func (e *Evaluator) orElse(entry, fallback any) any {
	switch v := e.resolve(entry).(type) {
	case missing:
		return fallback
	case *choice:
		return e.choose(v.when, e.orElse(v.then, fallback), e.orElse(v.otherwise, fallback))
	case *unknown:
		if !v.optional {
			return v
		}
		value := *v
		if value.optional = false; isMissing(v.standIn) {
			value.standIn = nil
		}
		if fallback == nil {
			return &value
		}
		return e.choose(e.exists(v), &value, fallback)
	}
	return entry
}

// chain follows field names. The last one may be a method that takes the arguments.
func (e *Evaluator) chain(receiver any, names []string, args []any) (any, error) {
	return e.chainAt(receiver, names, args, true)
}

// chainAt is chain after some names. As in text/template, only the first receiver may be nil.
func (e *Evaluator) chainAt(receiver any, names []string, args []any, first bool) (any, error) {
	if len(names) == 0 {
		return receiver, nil
	}
	var own []any
	if len(names) == 1 {
		own = args
	}
	var next any
	var err error
	switch v := e.resolve(receiver).(type) {
	case nil:
		if first {
			return nil, nil
		}
		return nil, e.errorf("nil pointer evaluating interface {}.%s", names[0])
	case *choice:
		return e.each(v, func(side any) (any, error) { return e.chainAt(side, names, args, first) })
	case *unknown:
		return e.unknownChain(v, names, args, first), nil
	default:
		next, err = e.field(v, names[0], own)
	}
	if err != nil {
		return nil, err
	}
	return e.chainAt(next, names[1:], args, false)
}

func (e *Evaluator) unknownChain(v *unknown, names []string, args []any, first bool) any {
	asksForAPI := names[len(names)-1] == "Has" && len(args) == 1 && v.causes.Sources == Capability
	if asksForAPI {
		if api, ok := args[0].(string); ok && e.Served(api) {
			return true
		}
	}
	u := v
	for _, name := range names {
		u = part(u, u.contents.entry(name), "entry", name)
	}
	var standIns []any
	if len(args) > 0 {
		given := e.summarize(args)
		u = derive(u, "method", given.id)
		u.causes, standIns = u.causes.With(given.causes), given.standIn.([]any)
		u.causes.code, u.contents = u.causes.code.unseen(), e.contentsOf(v)
	}
	var err error
	if u.standIn, err = e.chainAt(v.standIn, names, standIns, first); err != nil {
		u.standIn, u.invented = nil, true
	} else if asksForAPI && e.AssumeServed {
		u.standIn = true
	}
	return u
}

// field evaluates one name on a receiver that is known itself.
func (e *Evaluator) field(receiver any, name string, args []any) (any, error) {
	if m, ok := receiver.(map[string]any); ok {
		return e.orElse(e.entry(m, name), nil), nil
	}
	v := reflect.Indirect(reflect.ValueOf(receiver))
	if method := methodOf(receiver, name); method.IsValid() {
		if _, isValues := asMap(receiver); isValues && name == "AsMap" {
			return receiver, nil
		}
		return e.method(receiver, name, args)
	}
	switch v.Kind() {
	case reflect.Map:
		if m, ok := asMap(receiver); ok {
			return e.field(m, name, args)
		}
		return e.orElse(e.entryOf(receiver, name), reflect.Zero(v.Type().Elem()).Interface()), nil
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

func (e *Evaluator) method(receiver any, name string, args []any) (any, error) {
	call := func(all []any) (any, error) {
		self := all[0]
		if m, ok := asMap(self); ok { // summarizing drops the type
			self = reflect.ValueOf(m).Convert(reflect.TypeOf(receiver)).Interface()
		}
		return e.invoke(name, methodOf(self, name), all[1:])
	}
	return e.apply("method "+name, selecting, append([]any{receiver}, args...), call)
}

// keysOf returns a map that has the keys of another one, and nothing of its values.
func (e *Evaluator) keysOf(m map[string]any) map[string]any {
	out := make(map[string]any, len(m))
	for key, entry := range m {
		if key == restKey {
			out[key] = entry
		} else if exists := e.exists(entry); !exists.is(false) {
			out[key] = e.choose(exists, true, missing{})
		}
	}
	return out
}

// entries returns a value as a map to read from. An unknown value may have any entry.
func (e *Evaluator) entries(v any) (map[string]any, bool) {
	v = e.resolve(v)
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
		out[restKey] = taken(v)
	case *choice:
		allMaps := true
		then, otherwise := bothSides(e, v, func(side any) map[string]any {
			m, ok := e.entries(side)
			allMaps = allMaps && ok
			return m
		})
		if !allMaps {
			return e.entries(e.blur(v))
		}
		for _, key := range keysOfAll(then, otherwise) {
			out[key] = e.choose(v.when, e.entry(then, key), e.entry(otherwise, key))
		}
		if then[restKey] != nil || otherwise[restKey] != nil {
			out[restKey] = e.choose(v.when, restOf(then), restOf(otherwise))
		}
	default:
		return nil, false
	}
	return out, true
}

func restOf(m map[string]any) any {
	if rest, ok := m[restKey]; ok {
		return rest
	}
	return missing{}
}

// keysOfAll lists the keys of some maps in order.
func keysOfAll(all ...map[string]any) []string {
	var keys []string
	for _, m := range all {
		keys = slices.AppendSeq(keys, maps.Keys(m))
	}
	slices.Sort(keys)
	return slices.DeleteFunc(slices.Compact(keys), func(key string) bool { return key == restKey })
}
