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

// FieldNames finds fields that Cluster API's Go types do not have. It caches the JSON fields of each
// struct type.
type FieldNames map[reflect.Type]map[string]reflect.Type

// Unknown lists the fields of an object that its Go type lacks, except those that are known to replace no
// machine. It returns nil for kinds that are not Cluster API's own.
func (n FieldNames) Unknown(o *model.Object) []model.Value {
	return lists.FilterMap(n.UnknownFields(o), func(f UnknownField) (model.Value, bool) {
		return f.Value, !f.IsNewer() || f.name != expressionsField
	})
}

// UnknownField is a field that its type does not have.
type UnknownField struct {
	model.Value
	name  string
	known map[string]reflect.Type
	// newerName is the field that NewestReadMinor adds to the type, or "".
	newerName string
}

// IsNewer reports whether NewestReadMinor has the field.
func (f UnknownField) IsNewer() bool { return f.newerName != "" && f.name == f.newerName }

// IntendedName returns the known field that this one probably misspells.
func (f UnknownField) IntendedName() (name string, found bool) {
	names := slices.Sorted(maps.Keys(f.known))
	if f.newerName != "" {
		names = append(names, f.newerName)
	}
	return model.ClosestWord(f.name, names)
}

// UnknownFields lists all fields that the Go type lacks. Its results can suggest the intended name.
func (n FieldNames) UnknownFields(o *model.Object) []UnknownField {
	if t := engine.TypeOf(o.APIVersion, o.Kind); t != nil {
		return n.appendUnknown(o.Value, t, nil)
	}
	return nil
}

func (n FieldNames) appendUnknown(v model.Value, t reflect.Type, out []UnknownField) []UnknownField {
	for t.Kind() == reflect.Pointer {
		t = t.Elem()
	}

	switch {
	case v.IsList() && t.Kind() == reflect.Slice:
		for _, item := range v.Items() {
			out = n.appendUnknown(item, t.Elem(), out)
		}
	case v.IsMap() && t.Kind() == reflect.Map:
		for _, field := range v.Fields() {
			out = n.appendUnknown(field, t.Elem(), out)
		}
	case v.IsMap() && t.Kind() == reflect.Struct:
		known := n.fieldsOf(t)
		for key, field := range v.Fields() {
			if want, ok := known[key]; ok {
				out = n.appendUnknown(field, want, out)
			} else if known != nil {
				out = append(out, UnknownField{Value: field, name: key, known: known, newerName: newerFieldOf(t, known)})
			}
		}
	}
	return out
}

// existsInSomeVersion reports whether an API version of the object's kind has a field at the path.
func (n FieldNames) existsInSomeVersion(o *model.Object, path string) bool {
	return slices.ContainsFunc([]string{"v1beta1", "v1beta2"}, func(version string) bool {
		return n.hasPath(engine.TypeOf(o.Group()+"/"+version, o.Kind), path)
	})
}

func (n FieldNames) hasPath(t reflect.Type, path string) bool {
	for step := range strings.SplitSeq(path, ".") {
		for t != nil && (t.Kind() == reflect.Pointer || t.Kind() == reflect.Slice) {
			t = t.Elem()
		}
		if t == nil || t.Kind() != reflect.Struct {
			return false
		}
		name, _, _ := strings.Cut(step, "[")
		t = n.fieldsOf(t)[name]
	}
	return t != nil
}

// fieldsOf returns the JSON fields of a struct type, or nil if it has its own unmarshaler and may
// accept any name.
func (n FieldNames) fieldsOf(t reflect.Type) map[string]reflect.Type {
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
		maps.Copy(known, n.fieldsOf(field.Type))
	}

	if name := t.Name(); name == "MachineDeploymentTopology" || name == "MachinePoolTopology" {
		known["version"] = reflect.TypeFor[string]() // a pool's own version (a pin), which other rules check
	}
	return known
}
