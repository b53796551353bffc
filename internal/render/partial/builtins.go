package partial

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"strings"
	"text/template"

	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/sandbox"
)

// builtins are the functions that text/template does not export. Their panics become errors.
var builtins = template.FuncMap{
	"len":   func(v any) int { return reflect.ValueOf(v).Len() },
	"index": index,
	"eq":    equalsAny,
	"ne": func(a, b any) (bool, error) {
		equal, err := equalsAny(a, b)
		return !equal, err
	},
	"lt": ordered(func(order int) bool { return order < 0 }),
	"le": ordered(func(order int) bool { return order <= 0 }),
	"gt": ordered(func(order int) bool { return order > 0 }),
	"ge": ordered(func(order int) bool { return order >= 0 }),
	// Helm does not resolve names.
	"getHostByName": func(string) string { return "" },
}

func index(container, key any) (any, error) {
	v := reflect.ValueOf(container)
	switch {
	case container == nil:
		return nil, errors.New("index of untyped nil")
	case v.Kind() != reflect.Map:
		return v.Index(int(reflect.ValueOf(key).Int())).Interface(), nil
	}
	if found := v.MapIndex(reflect.ValueOf(key)); found.IsValid() {
		return found.Interface(), nil
	}
	return reflect.Zero(v.Type().Elem()).Interface(), nil
}

var errIncomparable = errors.New("incompatible types for comparison")

func equalsAny(a any, others ...any) (bool, error) {
	for _, b := range others {
		if equal, err := equalsOne(a, b); equal || err != nil {
			return equal, err
		}
	}
	return false, nil
}

func equalsOne(a, b any) (bool, error) {
	if order, err := compare(a, b); err == nil { // two integers, floats or strings
		return order == 0, nil
	}
	x, y := reflect.ValueOf(a), reflect.ValueOf(b)
	switch {
	case isNil(x) || isNil(y):
		return isNil(x) && isNil(y), nil
	case x.Kind() != y.Kind() || !x.Comparable():
		return false, errIncomparable
	}
	return x.Equal(y), nil
}

func isNil(v reflect.Value) bool {
	switch v.Kind() {
	case reflect.Map, reflect.Slice, reflect.Pointer:
		return v.IsNil()
	}
	return !v.IsValid()
}

func compare(a, b any) (int, error) {
	x, y := reflect.ValueOf(a), reflect.ValueOf(b)
	switch {
	case a == nil || b == nil:
		return 0, errors.New("invalid type for comparison")
	case isInteger(x) && isInteger(y):
		wide := reflect.TypeFor[int64]()
		return cmp.Compare(x.Convert(wide).Int(), y.Convert(wide).Int()), nil
	case x.CanFloat() && y.CanFloat():
		return cmp.Compare(x.Float(), y.Float()), nil
	case x.Kind() == reflect.String && y.Kind() == reflect.String:
		return cmp.Compare(x.String(), y.String()), nil
	}
	return 0, errIncomparable
}

func isInteger(v reflect.Value) bool { return v.CanInt() || v.CanUint() }

func ordered(accepts func(order int) bool) func(a, b any) (bool, error) {
	return func(a, b any) (bool, error) {
		order, err := compare(a, b)
		return accepts(order), err
	}
}

// encodings are the common functions that Helm adds and does not export. Like Helm's, they
// report an error in their result. b.Encode and b.Decode only charge the memory budget, and return their argument.
func encodings(b *sandbox.Budget) template.FuncMap {
	encode := func(marshal func(any) ([]byte, error)) func(any) string {
		return func(v any) string {
			text, _ := marshal(b.Encode(v))
			return strings.TrimSuffix(string(text), "\n")
		}
	}
	return template.FuncMap{
		"toYaml": encode(marshalYAML), "fromYaml": decodeYAMLMap(b), "fromYamlArray": decodeList(b, fromYAML),
		"toJson": encode(json.Marshal), "fromJson": decodeMap(b, json.Unmarshal), "fromJsonArray": decodeList(b, json.Unmarshal),
	}
}

var (
	jsonToYAML = memoize(func(text string) ([]byte, error) { return yaml.JSONToYAML([]byte(text)) })
	yamlToMap  = memoize(func(text string) (map[string]any, error) {
		m := map[string]any{}
		err := fromYAML([]byte(text), &m)
		return m, err
	})
)

func fromYAML(text []byte, into any) error { return yaml.Unmarshal(text, into) }

// marshalYAML is yaml.Marshal with a memo for its slow step.
func marshalYAML(v any) ([]byte, error) {
	asJSON, err := json.Marshal(v)
	if err != nil {
		return nil, err
	}
	return jsonToYAML(string(asJSON))
}

func decodeYAMLMap(b *sandbox.Budget) func(string) map[string]any {
	withoutMemo := decodeMap(b, fromYAML)
	return func(text string) map[string]any {
		if sandbox.MayHaveAlias(text) { // A short text may give a value that is too large to keep.
			return withoutMemo(text)
		}
		m, err := yamlToMap(b.Decode(text))
		if err != nil {
			return map[string]any{"Error": fmt.Sprint(err)}
		}
		return runtime.DeepCopyJSON(m) // The template may modify it.
	}
}

func decodeMap(b *sandbox.Budget, unmarshal func([]byte, any) error) func(string) map[string]any {
	return func(text string) map[string]any {
		m := map[string]any{}
		if err := unmarshal([]byte(b.Decode(text)), &m); err != nil {
			return map[string]any{"Error": fmt.Sprint(err)}
		}
		return m
	}
}

func decodeList(b *sandbox.Budget, unmarshal func([]byte, any) error) func(string) []any {
	return func(text string) []any {
		list := []any{}
		if err := unmarshal([]byte(b.Decode(text)), &list); err != nil {
			return []any{fmt.Sprint(err)}
		}
		return list
	}
}
