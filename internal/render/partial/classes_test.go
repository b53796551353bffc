package partial

import (
	"maps"
	"reflect"
	"slices"
	"strings"
	"testing"
	"text/template"
	_ "unsafe" // for go:linkname

	"github.com/stretchr/testify/assert"
	_ "helm.sh/helm/v4/pkg/engine" // for helmFunctions
)

// helmFunctions is the table of Helm's engine, which does not export it.
//
//go:linkname helmFunctions helm.sh/helm/v4/pkg/engine.funcMap
func helmFunctions() template.FuncMap

// ofTextTemplate are the functions that every template has.
var ofTextTemplate = strings.Fields("and or not call html js urlquery index slice len print printf println eq ne lt le gt ge")

// This fails when an update of Helm or Sprig brings a function. Read its source, and add it to classes.
func TestEveryFunctionHasAClass(t *testing.T) {
	all := slices.AppendSeq(slices.Clone(ofTextTemplate), maps.Keys(helmFunctions()))
	for _, name := range all {
		assert.NotEqual(t, unclassified, functionClasses[name], name)
	}
	for name := range functionClasses {
		assert.Contains(t, all, name, "Helm has no such function")
	}
}

func TestComputingFunctionsCannotReturnAMapOrList(t *testing.T) {
	for name, function := range helmFunctions() {
		if functionClasses[name] == computing {
			assert.NotContains(t, []reflect.Kind{reflect.Interface, reflect.Map, reflect.Slice}, reflect.TypeOf(function).Out(0).Kind(), name)
		}
	}
}

func sampleArguments() []any {
	inner := func(key string) map[string]any { return map[string]any{key: "inner"} }
	return []any{"a", 1, map[string]any{"a": inner("a")}, map[string]any{"b": inner("b")}, []any{"b", inner("c")}, []string{"b", "a"}}
}

// callWith passes the samples at some indexes. It returns nil if the function refuses them.
func callWith(function reflect.Value, samples []any, indexes []int) (result any) {
	defer func() { _ = recover() }()
	var arguments []reflect.Value
	for _, i := range indexes {
		arguments = append(arguments, reflect.ValueOf(samples[i]))
	}
	return function.Call(arguments)[0].Interface()
}

func clearMaps(v any) {
	switch v := v.(type) {
	case map[string]any:
		for _, entry := range v {
			clearMaps(entry)
		}
		clear(v)
	case []any:
		for _, item := range v {
			clearMaps(item)
		}
	}
}

func TestOnlyModelledFunctionsModifyTheirArguments(t *testing.T) {
	var calls [][]int
	for a := range sampleArguments() {
		calls = append(calls, []int{a})
		for b := range sampleArguments() {
			calls = append(calls, []int{a, b}, []int{a, b, 0}, []int{a, b, 2})
		}
	}
	for name, function := range helmFunctions() {
		isSlow := strings.HasPrefix(name, "gen") || name == "bcrypt" || name == "htpasswd"
		if functionClasses[name] == modelled || isSlow || name == "getHostByName" {
			continue
		}
		for _, indexes := range calls {
			samples := sampleArguments()
			if result := callWith(reflect.ValueOf(function), samples, indexes); functionClasses[name] == building {
				clearMaps(result) // its maps must be new
			}
			assert.Equal(t, sampleArguments(), samples, "%s with the samples %v", name, indexes)
		}
	}
}
