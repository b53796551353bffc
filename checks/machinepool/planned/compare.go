package planned

import (
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	tfjson "github.com/hashicorp/terraform-json"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// plannedValue is a value in a JSON plan. unknown and sensitive mirror the structure of known, and hold
// true where a part is unknown until apply, or sensitive.
type plannedValue struct{ known, unknown, sensitive any }

func valueAfter(c *tfjson.Change) plannedValue {
	return plannedValue{c.After, c.AfterUnknown, c.AfterSensitive}
}

func valueBefore(c *tfjson.Change) plannedValue {
	return plannedValue{c.Before, nil, c.BeforeSensitive}
}

func (v plannedValue) child(step any) plannedValue {
	return plannedValue{jsonChild(v.known, step), jsonChild(v.unknown, step), jsonChild(v.sensitive, step)}
}

// jsonChild returns the attribute (for a string step) or element (for an int step) of v. A bool is
// returned as it is, because an unknown or sensitive flag applies to all children.
func jsonChild(v, step any) any {
	switch v := v.(type) {
	case bool:
		return v
	case map[string]any:
		if name, ok := step.(string); ok {
			return v[name]
		}
	case []any:
		if i, ok := step.(int); ok && i < len(v) {
			return v[i]
		}
	}
	return nil
}

// differences returns the paths at which a and b differ, and those at which both are unknown until
// apply. Paths have no indexes: "launch_template.version". A known value differs from an unknown one. A
// sensitive value is compared as a whole.
func differences(a, b plannedValue) (differing, bothUnknown []string) {
	byPath := map[string]comparison{}
	collectDifferences(nil, a, b, byPath)
	for _, path := range slices.Sorted(maps.Keys(byPath)) {
		if byPath[path] == valuesDiffer {
			differing = append(differing, path)
		} else {
			bothUnknown = append(bothUnknown, path)
		}
	}
	return differing, bothUnknown
}

// comparison says why two values are not known to be equal.
type comparison int

const (
	valuesBothUnknown comparison = iota
	valuesDiffer
)

// collectDifferences adds the paths at which a and b are not known to be equal. The elements of a list
// share one path, which differs if any of them does.
func collectDifferences(path []string, a, b plannedValue, byPath map[string]comparison) {
	switch {
	case a.unknown == true && b.unknown == true:
		if key := strings.Join(path, "."); byPath[key] != valuesDiffer {
			byPath[key] = valuesBothUnknown
		}
		return
	case a.unknown == true, b.unknown == true:
		byPath[strings.Join(path, ".")] = valuesDiffer
		return
	}
	steps := childKeys(a, b)
	if len(steps) == 0 || a.sensitive == true || b.sensitive == true {
		if !equivalent(a, b) {
			byPath[strings.Join(path, ".")] = valuesDiffer
		}
		return
	}
	for _, step := range steps {
		next := path
		if name, ok := step.(string); ok {
			next = append(slices.Clone(path), name)
		}
		collectDifferences(next, a.child(step), b.child(step), byPath)
	}
}

// equivalent reports whether a and b are equal. Null, absent and zero values count as equal, because
// providers use them interchangeably.
func equivalent(a, b plannedValue) bool {
	return reflect.DeepEqual(a.known, b.known) && reflect.DeepEqual(a.unknown, b.unknown) || isZero(a) && isZero(b)
}

func isZero(v plannedValue) bool {
	text, _ := json.Marshal(v.known)
	return slices.Contains([]string{"null", `""`, "[]", "{}", "false", "0"}, string(text)) && !strings.Contains(model.PlainJSON(v.unknown), "true")
}

func childKeys(a, b plannedValue) []any {
	names := map[string]bool{}
	length := 0
	for _, v := range []any{a.known, b.known, a.unknown, b.unknown} {
		switch v := v.(type) {
		case map[string]any:
			for name := range v {
				names[name] = true
			}
		case []any:
			length = max(length, len(v))
		}
	}
	var out []any
	for _, name := range slices.Sorted(maps.Keys(names)) {
		out = append(out, name)
	}
	for i := range length {
		out = append(out, i)
	}
	return out
}

// unknownValue stands for a value that is sensitive, or unknown until apply.
type unknownValue struct{}

// valuesAt returns the values at a dotted path, from every repeated block on that path.
func valuesAt(v plannedValue, path string) []any {
	if path == "" {
		return nil
	}
	name, rest, more := strings.Cut(path, ".")
	switch known := v.known.(type) {
	case []any:
		var out []any
		for i := range known {
			out = append(out, valuesAt(v.child(i), path)...)
		}
		return out
	case map[string]any:
		next := v.child(name)
		switch {
		case next.unknown == true || next.sensitive == true:
			return []any{unknownValue{}}
		case more:
			return valuesAt(next, rest)
		case next.known == nil:
			return nil
		}
		if list, ok := next.known.([]any); ok {
			return list
		}
		return []any{next.known}
	}
	return nil
}

func scalarStrings(list []any) []string {
	var out []string
	for _, v := range list {
		switch v.(type) {
		case string, bool, float64:
			out = append(out, fmt.Sprint(v))
		}
	}
	return out
}
