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

// typeErrors lists the fields of an object whose values have the wrong type. The API server's schema
// refuses them before any webhook runs.
type typeErrors []Refusal

func (errs typeErrors) Error() string { return fmt.Sprintf("%s: %s", errs[0].Field, errs[0].Message) }

// typeErrorsIn lists the fields of an object with values of the wrong type. It returns nil for kinds
// that are not Cluster API's own.
func typeErrorsIn(o Object) typeErrors {
	if goType := goTypeOf(o); goType != nil && checkServedVersion(o) == nil {
		return Mistyped(o, reflect.Zero(goType).Interface())
	}
	return nil
}

// MistypedFields is Mistyped for an object of one of Cluster API's own kinds. It returns nil for other kinds.
func MistypedFields(o Object) []Refusal { return typeErrorsIn(o) }

// Mistyped lists the fields of an object whose values do not fit the Go type of prototype.
func Mistyped(o Object, prototype any) []Refusal {
	var out typeErrors
	out.collect(map[string]any{"metadata": o["metadata"], "spec": o["spec"]}, reflect.TypeOf(prototype), "")
	return out
}

// decodeError returns a decoder's error with the mistyped field, or else without the object's values,
// which may be secret. It is never a typeErrors, which would refuse the change: o may be the old object.
func decodeError(err error, o Object, into any) error {
	var fields typeErrors
	fields.collect(o, reflect.TypeOf(into), "")
	if len(fields) > 0 {
		return errors.New(fields.Error())
	}
	return redactError(err, o)
}

// collect appends an error for each value at or below path that does not fit the wanted type.
func (errs *typeErrors) collect(value any, want reflect.Type, path string) {
	for want.Kind() == reflect.Pointer {
		want = want.Elem()
	}

	if value == nil {
		return
	}

	_, hasUnmarshaler := reflect.New(want).Interface().(json.Unmarshaler)
	fields, isMap := value.(map[string]any)
	items, isList := value.([]any)
	switch {
	case hasUnmarshaler: // the type decodes itself, so its value is checked as a whole below
	case isMap && want.Kind() == reflect.Struct:
		for i := range want.NumField() {
			name, _, _ := strings.Cut(want.Field(i).Tag.Get("json"), ",")
			if name != "" {
				errs.collect(fields[name], want.Field(i).Type, strings.TrimPrefix(path+"."+name, "."))
			} else if want.Field(i).Anonymous {
				errs.collect(value, want.Field(i).Type, path)
			}
		}
		return
	case isMap && want.Kind() == reflect.Map:
		for _, key := range slices.Sorted(maps.Keys(fields)) {
			errs.collect(fields[key], want.Elem(), path+"."+key)
		}
		return
	case isList && want.Kind() == reflect.Slice:
		for i, v := range items {
			errs.collect(v, want.Elem(), fmt.Sprintf("%s[%d]", path, i))
		}
		return
	}

	// The value is a leaf, or has the wrong shape. Let the JSON decoder decide whether it fits.
	data, err := json.Marshal(value)
	if err == nil && json.Unmarshal(data, reflect.New(want).Interface()) != nil {
		message := "must be " + typeName(want) + ", and is " + typeName(reflect.TypeOf(value))
		isScalar := !isMap && !isList
		if want.Kind() == reflect.String && isScalar {
			message = "must be a string, but YAML reads the unquoted value as " + typeName(reflect.TypeOf(value)) + ". Put the value in quotes"
		}
		if hasUnmarshaler && want.Name() != "Time" { // a text with a form of its own, such as a bootstrap token
			message = "has the wrong type"
		}
		*errs = append(*errs, Refusal{Field: path, Message: message})
	}
}

// typeName describes a Go type for a message about JSON.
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
