package partial

import (
	"maps"
	"reflect"
	"slices"
)

// mapEntry returns the value under a key, or missing{}. A chart may also get values that cannot be read, as
// from a Secret outside git, which could set any key. The map then has an unknown value under
// unknownEntriesKey, and a key that it lacks is looked up there.
func (e *Evaluator) mapEntry(m map[string]any, key string) any {
	if v, ok := m[key]; ok {
		return v
	}
	if rest, ok := m[unknownEntriesKey]; ok {
		return e.entryOf(rest, key)
	}
	return missing{}
}

// entryOf is mapEntry for any template value:
//
//	a choice of two maps   a choice of their entries
//	an unknown value       another unknown value
//	anything but a map     missing{}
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
		// A `set` on the entry also modifies v, which the aliases keep track of.
		u := derivePart(v, v.aliases.entry(key), "entry", key)
		u.standIn = e.entryOf(v.standIn, key) // the concrete value that is rendered in its place
		u.mayBeMissing = true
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
		if !v.mayBeMissing {
			return v
		}
		value := *v
		value.mayBeMissing = false
		if isMissing(v.standIn) {
			value.standIn = nil
		}
		if fallback == nil {
			return &value // An unknown value may be nil anyway, so no choice is needed.
		}
		return e.choose(e.existenceOf(v), &value, fallback)
	}
	return entry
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
	switch v := v.(type) {
	case *unknown:
		return e.unknownAsMap(v), true
	case *choice:
		return e.choiceAsMap(v)
	}
	return nil, false
}

// unknownAsMap returns a map with the keys of u's stand-in, which may also have any other key.
func (e *Evaluator) unknownAsMap(u *unknown) map[string]any {
	out := map[string]any{}
	standIn, _ := asMap(u.standIn)
	for key := range standIn {
		out[key] = e.entryOf(u, key)
	}
	out[unknownEntriesKey] = withWritesAtRead(u) // u as the calls of `set` and `merge` so far have left it
	return out
}

// choiceAsMap turns a choice of maps into a map of choices:
//
//	c ? {a: 1} : {a: 2, b: 3}   becomes   {a: c ? 1 : 2, b: c ? missing : 3}
func (e *Evaluator) choiceAsMap(v *choice) (map[string]any, bool) {
	allMaps := true
	then, otherwise := bothSides(e, v, func(side any) map[string]any {
		m, ok := e.asReadableMap(side)
		allMaps = allMaps && ok
		return m
	})
	if !allMaps {
		return e.asReadableMap(e.toUnknown(v))
	}

	out := map[string]any{}
	for _, key := range sortedKnownKeys(then, otherwise) {
		out[key] = e.choose(v.when, e.mapEntry(then, key), e.mapEntry(otherwise, key))
	}
	if then[unknownEntriesKey] != nil || otherwise[unknownEntriesKey] != nil {
		out[unknownEntriesKey] = e.choose(v.when, unknownEntriesOf(then), unknownEntriesOf(otherwise))
	}
	return out, true
}

// unknownEntriesOf returns the one value that stands for all entries whose keys are unknown, or missing{}.
func unknownEntriesOf(m map[string]any) any {
	if rest, ok := m[unknownEntriesKey]; ok {
		return rest
	}
	return missing{}
}

func sortedKnownKeys(all ...map[string]any) []string {
	var keys []string
	for _, m := range all {
		keys = slices.AppendSeq(keys, maps.Keys(m))
	}
	slices.Sort(keys)
	return slices.DeleteFunc(slices.Compact(keys), func(key string) bool { return key == unknownEntriesKey })
}
