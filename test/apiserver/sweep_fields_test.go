package apiserver

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/utils/ptr"
)

// This file lists the fields of a schema, and makes valid and invalid values for them.

// schemaField is a field of one version of a kind.
type schemaField struct {
	// steps lead from the object to the field. The step firstItem enters a list.
	steps []string
	// schemas has the schema at each step.
	schemas []props
}

const firstItem = "[0]"

func (f schemaField) String() string {
	return strings.ReplaceAll(strings.Join(f.steps, "."), "."+firstItem, firstItem)
}

func (f schemaField) name() string  { return f.steps[len(f.steps)-1] }
func (f schemaField) schema() props { return f.schemas[len(f.schemas)-1] }

func (f schemaField) child(step string, s props) schemaField {
	return schemaField{append(slices.Clone(f.steps), step), append(slices.Clone(f.schemas), s)}
}

// descendants returns the fields below f.
func (f schemaField) descendants() []schemaField {
	var children []schemaField
	s := f.schema()
	for _, name := range slices.Sorted(maps.Keys(s.Properties)) {
		children = append(children, f.child(name, s.Properties[name]))
	}
	if s.Items != nil {
		children = append(children, f.child(firstItem, *s.Items.Schema))
	}

	var out []schemaField
	for _, child := range children {
		out = append(append(out, child), child.descendants()...)
	}
	return out
}

// withValid returns a copy of o that has the field, and the field's value. It adds valid values where o has none.
func (f schemaField) withValid(o *unstructured.Unstructured) (_ *unstructured.Unstructured, value any) {
	o = o.DeepCopy()
	value = o.Object
	for i, step := range f.steps {
		if step == firstItem {
			value = value.([]any)[0]
			continue
		}
		parent := value.(map[string]any)
		if items, isList := parent[step].([]any); parent[step] == nil || isList && len(items) == 0 {
			parent[step] = f.validAt(i)
		}
		value = parent[step]
	}
	return o, value
}

// validAt returns a value for one step of the path. An object on the way to the field gets only its required
// fields, since another one might exclude the next step.
func (f schemaField) validAt(step int) any {
	s := f.schemas[step]
	switch {
	case step == len(f.steps)-1:
		return validValue(f.steps[step], s)
	case s.Type == "array":
		return []any{f.validAt(step + 1)}
	}
	s.MinProperties = nil
	return validObject(s)
}

// with returns a copy of o, which must have the field, with another value. nil removes the field.
func (f schemaField) with(o *unstructured.Unstructured, value any) *unstructured.Unstructured {
	o = o.DeepCopy()
	var parent any = o.Object
	for _, step := range f.steps[:len(f.steps)-1] {
		if step == firstItem {
			parent = parent.([]any)[0]
		} else {
			parent = parent.(map[string]any)[step]
		}
	}

	switch {
	case f.name() == firstItem:
		parent.([]any)[0] = value
	case value == nil:
		delete(parent.(map[string]any), f.name())
	default:
		parent.(map[string]any)[f.name()] = value
	}
	return o
}

// validValue returns a small value that the schema accepts. A webhook or a validation rule may still refuse it.
func validValue(name string, s props) any {
	switch {
	case len(s.Enum) > 0:
		return enumValues(s)[0]
	case len(s.AllOf) > 0 && len(s.AllOf[0].Enum) > 0:
		return enumValues(s.AllOf[0])[0]
	case s.XIntOrString:
		return int64(1)
	case s.Type == "boolean":
		return true
	case s.Type == "integer" && strings.HasSuffix(name, "Seconds"):
		return int64(60)
	case s.Type == "integer":
		return int64(max(1, ptr.Deref(s.Minimum, 0)))
	case s.Type == "array":
		return []any{validValue(name, *s.Items.Schema)}
	case s.Type == "object":
		return validObject(s)
	}
	return validString(name, s)
}

func validObject(s props) map[string]any {
	if more := s.AdditionalProperties; more != nil && more.Schema != nil {
		return map[string]any{"one": validValue("", *more.Schema)}
	}
	names := s.Required
	if len(names) == 0 && s.MinProperties != nil {
		names = slices.Sorted(maps.Keys(s.Properties))[:1]
	}
	out := map[string]any{}
	for _, name := range names {
		out[name] = validValue(name, s.Properties[name])
	}
	return out
}

// stringsByName are for the fields whose schema does not describe their syntax.
var stringsByName = []struct {
	name  *regexp.Regexp
	value string
}{
	{regexp.MustCompile(`(?i)timeout|period|ttl|window`), "5m0s"},
	{regexp.MustCompile(`^(version|kubernetesVersions?)$`), "v1.33.1"},
	{regexp.MustCompile(`^apiVersion$`), "example.com/v1"},
	{regexp.MustCompile(`^kind$`), "ExampleTemplate"},
	{regexp.MustCompile(`^namespace$`), "default"},
	{regexp.MustCompile(`^operator$`), "Exists"},
	{regexp.MustCompile(`^status$`), "False"},
	{regexp.MustCompile(`^token$`), "abcdef.0123456789abcdef"},
	{regexp.MustCompile(`^template$`), "one-{{ .random }}"},
	{regexp.MustCompile(`^imageTag$`), "v1.12.0"},
	{regexp.MustCompile(`^hostname$`), "one.example.com"},
	{regexp.MustCompile(`^(rule|expression)$`), "true"},
	{regexp.MustCompile(`(?i)cidr`), "10.128.0.0/14"},
	{regexp.MustCompile(`(?i)ur[il]$`), "https://example.com"},
}

func validString(name string, s props) string {
	switch s.Format {
	case "date-time":
		return "2020-01-01T00:00:00Z"
	case "byte":
		return "b25l"
	}
	var candidates []string
	for _, known := range stringsByName {
		if known.name.MatchString(name) {
			candidates = append(candidates, known.value)
		}
	}
	pattern := regexp.MustCompile(s.Pattern)
	for _, text := range append(candidates, "one", "[1-2]", "1", "example.com/one", "https://example.com", "arn:aws:iam::1:role/one") {
		if pattern.MatchString(text) {
			return text
		}
	}
	return "one"
}

// enumValues leaves out the empty string.
func enumValues(s props) []any {
	var out []any
	for _, value := range s.Enum {
		if text := strings.Trim(string(value.Raw), `"`); text != "" {
			out = append(out, text)
		}
	}
	return out
}

// These are the names of edits that other files refer to.
const (
	removed     = "removed"
	emptied     = "emptied"
	mistyped    = "of the wrong type"
	tooLong     = "too long"
	repeated    = "with a repeated item"
	unconverted = "kept in the other API version"
)

// otherValues returns, by name, the values that replace a valid one. Some of them are valid too.
func otherValues(s props, valid any) map[string]any {
	out := map[string]any{mistyped: "text"}
	switch valid := valid.(type) {
	case bool:
		out["changed"] = !valid
	case int64:
		out["changed"], out["negative"], out[emptied] = valid+1, int64(-1), int64(0)
		if s.Maximum != nil {
			out["too large"] = int64(*s.Maximum) + 1
		}
	case string:
		out["changed"], out["malformed"], out[emptied], out[mistyped] = valid+"2", "Not valid!", "", int64(7)
		if values := enumValues(s); len(values) > 0 {
			out["changed"] = values[len(values)-1]
		}
		if s.MaxLength != nil {
			out[tooLong] = strings.Repeat("a", int(*s.MaxLength)+1)
		}
	case []any:
		out[emptied], out[repeated] = []any{}, append(slices.Clone(valid), valid[0])
		if limit := ptr.Deref(s.MaxItems, 0); limit > 0 && limit <= 100 {
			out[tooLong] = slices.Repeat(valid[:1], int(limit)+1)
		}
	case map[string]any:
		out[emptied] = map[string]any{}
	}
	return out
}
