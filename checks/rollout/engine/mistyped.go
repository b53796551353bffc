package engine

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
)

// mistyped are the fields of an object that have another type than their API: the
// schema of its server refuses them before any webhook is asked.
type mistyped []Refusal

func (m mistyped) Error() string { return fmt.Sprintf("%s: %s", m[0].Field, m[0].Message) }

// mistypedIn lists such fields of an object, none for kinds that are not known.
func mistypedIn(o Object) mistyped {
	if like := written(o); like != nil && served(o) == nil {
		return Mistyped(o, reflect.Zero(like).Interface())
	}
	return nil
}

// Mistyped lists the fields of an object that a server refuses whose API has the type
// of like.
func Mistyped(o Object, like any) []Refusal {
	var out mistyped
	out.walk(map[string]any{"metadata": o["metadata"], "spec": o["spec"]}, reflect.TypeOf(like), "")
	return out
}

// decodeError names the field that a decoder stumbled over, which its own error does not.
// The result is no refusal: the object may belong to the base.
func decodeError(err error, o Object, into any) error {
	var fields mistyped
	if fields.walk(o, reflect.TypeOf(into), ""); len(fields) > 0 {
		return errors.New(fields.Error())
	}
	return unquoted(err, o)
}

func (m *mistyped) walk(value any, want reflect.Type, path string) {
	for want.Kind() == reflect.Pointer {
		want = want.Elem()
	}

	if value == nil {
		return
	}

	_, decodes := reflect.New(want).Interface().(json.Unmarshaler)
	fields, isMap := value.(map[string]any)
	items, isList := value.([]any)
	switch {
	case decodes:
	case isMap && want.Kind() == reflect.Struct:
		for i := range want.NumField() {
			name, _, _ := strings.Cut(want.Field(i).Tag.Get("json"), ",")
			if name != "" {
				m.walk(fields[name], want.Field(i).Type, strings.TrimPrefix(path+"."+name, "."))
			} else if want.Field(i).Anonymous {
				m.walk(value, want.Field(i).Type, path)
			}
		}
		return
	case isMap && want.Kind() == reflect.Map:
		for _, key := range slices.Sorted(maps.Keys(fields)) {
			m.walk(fields[key], want.Elem(), path+"."+key)
		}
		return
	case isList && want.Kind() == reflect.Slice:
		for i, v := range items {
			m.walk(v, want.Elem(), fmt.Sprintf("%s[%d]", path, i))
		}
		return
	}

	data, err := json.Marshal(value)
	if err == nil && json.Unmarshal(data, reflect.New(want).Interface()) != nil {
		message := "must be " + typeName(want) + ", and is " + typeName(reflect.TypeOf(value))
		isScalar := !isMap && !isList
		if want.Kind() == reflect.String && isScalar {
			message += " unless it is quoted"
		}
		if decodes && want.Name() != "Time" { // a text with a form of its own, such as a bootstrap token
			message = "has the wrong type"
		}
		*m = append(*m, Refusal{Field: path, Message: message})
	}
}

// typeName is what people call a type of JSON.
func typeName(t reflect.Type) string {
	switch t.Kind() {
	case reflect.String:
		return "a string"
	case reflect.Bool:
		return "true or false"
	case reflect.Slice:
		return "a list"
	case reflect.Float32, reflect.Float64:
		return "a number with a fraction"
	case reflect.Int, reflect.Int32, reflect.Int64:
		return "a whole number"
	case reflect.Map:
		return "a map"
	}

	if t.Name() == "Time" {
		return "a time such as 2026-01-31T12:00:00Z"
	}
	return "a map"
}
