package cases

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/dlclark/regexp2/v2"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// match says where got, a decoded JSON value, is not what want describes; nil
// when it is. Numbers are json.Number. The language is told in README.md.
func match(want, got any, where string) error {
	switch want := want.(type) {
	case map[string]any:
		if isOperator(want) {
			return matchOperators(want, got, where)
		}
		return matchObject(want, got, where)
	case []any:
		list, ok := got.([]any)
		if (!ok && got != nil) || len(list) != len(want) {
			return mismatch(where, got, want)
		}
		for i := range want {
			if err := match(want[i], list[i], fmt.Sprintf("%s[%d]", where, i)); err != nil {
				return err
			}
		}
		return nil
	}
	if want != got {
		return mismatch(where, got, want)
	}
	return nil
}

func mismatch(where string, got, want any) error {
	return fmt.Errorf("%s is %s, want %s", where, show(got), show(want))
}

// isOperator tells {"$re": ...} from an object whose keys are compared;
// "$absent" is about such keys.
func isOperator(want map[string]any) bool {
	for key := range want {
		if strings.HasPrefix(key, "$") && key != "$absent" {
			return true
		}
	}
	return false
}

func matchObject(want map[string]any, got any, where string) error {
	object, ok := got.(map[string]any)
	if !ok {
		return fmt.Errorf("%s is no object: %s", where, show(got))
	}
	absent, _ := want["$absent"].([]any)
	for _, key := range absent {
		if value := object[key.(string)]; !isEmpty(value) {
			return fmt.Errorf("%s.%s must be absent, is %s", where, key, show(value))
		}
	}
	for _, key := range sortedKeys(want) {
		value, ok := object[key]
		switch {
		case key == "$absent", !ok && (isEmpty(want[key]) || want[key] == false):
			continue
		case !ok:
			return fmt.Errorf("%s.%s is missing, want %s", where, key, show(want[key]))
		}
		if err := match(want[key], value, where+"."+key); err != nil {
			return err
		}
	}
	return nil
}

func matchOperators(want map[string]any, got any, where string) error {
	for _, operator := range sortedKeys(want) {
		if err := matchOperator(operator, want[operator], got, where); err != nil {
			return err
		}
	}
	return nil
}

func matchOperator(operator string, want, got any, where string) error {
	list, _ := got.([]any)
	wanted, _ := want.([]any)
	switch operator {
	case "$re":
		text, isText := got.(string)
		if ok, err := regexp2.MustCompile(want.(string)).MatchString(text); !isText || !ok || err != nil {
			return fmt.Errorf("%s is %s, which does not match /%s/", where, show(got), want)
		}
	case "$in":
		if !slices.Contains(wanted, got) {
			return fmt.Errorf("%s is %s, none of %s", where, show(got), show(want))
		}
	case "$len":
		if fmt.Sprint(len(list)) != fmt.Sprint(want) {
			return fmt.Errorf("%s has length %d, want %s: %s", where, len(list), want, show(got))
		}
	case "$set":
		if !slices.Equal(sortedText(list), sortedText(wanted)) {
			return fmt.Errorf("%s is %s, not the set %s", where, show(got), show(want))
		}
	case "$has":
		for _, one := range wanted {
			if !hasMatch(one, list) {
				return fmt.Errorf("%s: nothing matches %s in %s", where, show(one), show(got))
			}
		}
	case "$not":
		for _, one := range wanted {
			if hasMatch(one, list) {
				return fmt.Errorf("%s: %s must not be in %s", where, show(one), show(got))
			}
		}
	default:
		return fmt.Errorf("%s: unknown operator %s", where, operator)
	}
	return nil
}

func hasMatch(want any, list []any) bool {
	return slices.ContainsFunc(list, func(got any) bool { return match(want, got, "") == nil })
}

// isEmpty covers what a report may leave out.
func isEmpty(value any) bool {
	switch value := value.(type) {
	case nil:
		return true
	case string:
		return value == ""
	case []any:
		return len(value) == 0
	case map[string]any:
		return len(value) == 0
	}
	return false
}

func sortedText(list []any) []string {
	return slices.Sorted(slices.Values(lists.Map(list, func(value any) string { return fmt.Sprint(value) })))
}

func sortedKeys(object map[string]any) []string { return slices.Sorted(maps.Keys(object)) }

// show is a value as JSON, cut where it gets long.
func show(value any) string {
	text, err := json.Marshal(value)
	if err != nil {
		return fmt.Sprint(value)
	}
	return fmt.Sprintf("%.600s", text)
}
