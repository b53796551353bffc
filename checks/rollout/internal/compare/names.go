package compare

import (
	"encoding/json"
	"maps"
	"reflect"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// FieldNames are the fields that types of Cluster API have, with the types behind them.
type FieldNames map[reflect.Type]map[string]reflect.Type

// Unknown lists what an object has and its type does not; nothing for kinds that are not
// Cluster API's own.
func (n FieldNames) Unknown(o *model.Object) []model.Value {
	return lists.Map(n.UnknownFields(o), func(f UnknownField) model.Value { return f.Value })
}

// UnknownField is a field that its type does not have.
type UnknownField struct {
	model.Value
	name  string
	known map[string]reflect.Type
}

// Meant is the field of the type of which the name looks like a misspelling.
func (f UnknownField) Meant() (name string, found bool) {
	return model.Nearest(f.name, slices.Sorted(maps.Keys(f.known)))
}

// UnknownFields is Unknown with the names that were possible instead.
func (n FieldNames) UnknownFields(o *model.Object) []UnknownField {
	if t := engine.TypeOf(o.APIVersion, o.Kind); t != nil {
		return n.unknown(o.Value, t, nil)
	}
	return nil
}

// unknown collects what a value has and its type does not.
func (n FieldNames) unknown(v model.Value, t reflect.Type, out []UnknownField) []UnknownField {
	for t.Kind() == reflect.Pointer {
		t = t.Elem()
	}

	switch {
	case v.IsList() && t.Kind() == reflect.Slice:
		for _, item := range v.Items() {
			out = n.unknown(item, t.Elem(), out)
		}
	case v.IsMap() && t.Kind() == reflect.Map:
		for _, field := range v.Fields() {
			out = n.unknown(field, t.Elem(), out)
		}
	case v.IsMap() && t.Kind() == reflect.Struct:
		known := n.of(t)
		for key, field := range v.Fields() {
			if want, ok := known[key]; ok {
				out = n.unknown(field, want, out)
			} else if known != nil {
				out = append(out, UnknownField{Value: field, name: key, known: known})
			}
		}
	}
	return out
}

// of returns nil for types that read their JSON themselves: they take any name.
func (n FieldNames) of(t reflect.Type) map[string]reflect.Type {
	if known, seen := n[t]; seen {
		return known
	}

	n[t] = nil
	if _, decodes := reflect.New(t).Interface().(json.Unmarshaler); decodes {
		return nil
	}

	known := map[string]reflect.Type{}
	n[t] = known
	for i := range t.NumField() {
		field := t.Field(i)
		if name, _, _ := strings.Cut(field.Tag.Get("json"), ","); name != "" {
			known[name] = field.Type
			continue
		}
		for name, inner := range n.of(field.Type) {
			known[name] = inner
		}
	}

	if name := t.Name(); name == "MachineDeploymentTopology" || name == "MachinePoolTopology" {
		known["version"] = reflect.TypeFor[string]() // a pin, which has rules of its own
	}
	return known
}
