package helm

import (
	"maps"

	"helm.sh/helm/v4/pkg/chart/common"
	chart "helm.sh/helm/v4/pkg/chart/v2"
)

// valuesOfHelm3 merges the given values with the defaults of a chart and its subcharts, as Helm 3 does.
// The linked library is Helm 4, which treats nulls differently. In Helm 3:
//
//	default    given      result
//	a: null               a: null
//	a: null    a: null    no key a
//	a: 1       a: null    no key a
//	           a: null    a: null
//
// It modifies no argument.
func valuesOfHelm3(ch *chart.Chart, given map[string]any) map[string]any {
	values := overlay(given, ch.Values, removeNulls)

	for _, sub := range ch.Dependencies() {
		name := sub.Name()
		value, isSet := given[name]
		isSetToNull := isSet && value == nil
		if isSetToNull && values[name] == nil {
			// `name: null` drops the parent's defaults for the subchart. Its own defaults and the globals remain.
			values[name] = valuesOfHelm3(sub, withGlobals(nil, values))
			continue
		}

		// A null among a subchart's values is passed on, to remove that chart's own default.
		subchartValues := overlay(tableAt(given, name), tableAt(ch.Values, name), keepNulls)
		values[name] = valuesOfHelm3(sub, withGlobals(subchartValues, values))
	}
	return values
}

// nullPolicy says what a null does to a key that has a default.
type nullPolicy int

const (
	removeNulls nullPolicy = iota
	keepNulls
)

// overlay returns a deep copy of defaults with values on top.
func overlay(values, defaults map[string]any, nulls nullPolicy) map[string]any {
	out := make(map[string]any, len(values)+len(defaults))
	for key, value := range defaults {
		if _, isSet := values[key]; !isSet {
			out[key] = copyValue(value)
		}
	}

	for key, value := range values {
		_, hasDefault := defaults[key]
		table, isTable := value.(map[string]any)
		removesDefault := value == nil && hasDefault && nulls == removeNulls
		switch {
		case isTable:
			out[key] = overlay(table, tableAt(defaults, key), nulls)
		case !removesDefault:
			out[key] = copyValue(value)
		}
	}
	return out
}

// copyValue keeps a template that edits its values from changing those of another release.
func copyValue(value any) any {
	switch value := value.(type) {
	case map[string]any:
		return overlay(value, nil, keepNulls)
	case []any:
		items := make([]any, len(value))
		for i, item := range value {
			items[i] = copyValue(item)
		}
		return items
	}
	return value
}

// withGlobals merges the parent's `global` into the values of a subchart. The parent wins, except for a key
// that is a map on one side and not on the other. If either `global` is itself no map, nothing is merged.
func withGlobals(subchartValues, parent map[string]any) map[string]any {
	if !isTableOrUnset(subchartValues, common.GlobalKey) || !isTableOrUnset(parent, common.GlobalKey) {
		return subchartValues
	}

	ownGlobals := tableAt(subchartValues, common.GlobalKey)
	inherited := maps.Clone(tableAt(parent, common.GlobalKey))
	maps.DeleteFunc(inherited, func(key string, parentValue any) bool {
		ownValue, isSet := ownGlobals[key]
		_, ownIsTable := ownValue.(map[string]any)
		_, parentIsTable := parentValue.(map[string]any)
		return isSet && ownIsTable != parentIsTable
	})

	globals := overlay(inherited, ownGlobals, keepNulls)
	return overlay(map[string]any{common.GlobalKey: globals}, subchartValues, keepNulls)
}

func tableAt(values map[string]any, key string) map[string]any {
	table, _ := values[key].(map[string]any)
	return table
}

func isTableOrUnset(values map[string]any, key string) bool {
	value, isSet := values[key]
	_, isTable := value.(map[string]any)
	return isTable || !isSet
}
