package helm

import (
	"bytes"
	"maps"
	"regexp"
	"slices"
	"strings"

	"helm.sh/helm/v4/pkg/chart/common"
	chart "helm.sh/helm/v4/pkg/chart/v2"
)

// The engine is that of Helm 4. This file has the differences of Helm 3.19 that change output:
//
//   - It keeps a null among the defaults of a chart, which Helm 4 drops since 4.2.
//   - A null that overrides a null default removes the key.
//   - It reads only the first document of a values file.
//   - It trims the end of each document, which may be that of a block scalar.
//   - .Capabilities.HelmVersion says so.
//
// A function that only Helm 4 has fails the build under Helm 3, and so replaces no machine.
// Large numbers in toToml, and a printed .Capabilities.KubeVersion, are only spelled in another way.

const helm3Version = "v3.19.4"

// FirstDocument returns what Helm 3 reads of a values file, and whether Helm 4 reads more.
func FirstDocument(text []byte) (first []byte, hasMore bool) {
	if !bytes.Contains(text, []byte("\n---")) {
		return text, false
	}

	documents := slices.DeleteFunc(SplitDocuments(string(text)), func(document string) bool { return !hasContent(document) })
	if len(documents) < 2 {
		return text, false
	}
	return []byte(documents[0]), true
}

// mayDifferInHelm3 reports whether a release uses anything that the differences above affect.
func (c *Chart) mayDifferInHelm3(release Release, r *rendering) bool {
	if hasNull(release.Values) || hasNull(release.Defaults) {
		return true
	}
	if defaultsMayDiffer(c.root) || r.mentions("HelmVersion") {
		return true
	}
	for _, text := range r.texts {
		if slices.ContainsFunc(SplitDocuments(text), mayEndInScalarSpace) {
			return true
		}
	}
	return false
}

func hasNull(values map[string]any) bool {
	for _, value := range values {
		if table, isTable := value.(map[string]any); value == nil || isTable && hasNull(table) {
			return true
		}
	}
	return false
}

func defaultsMayDiffer(ch *chart.Chart) bool {
	if _, hasMore := firstDefaults(ch); hasMore {
		return true
	}
	return hasNull(ch.Values) || slices.ContainsFunc(ch.Dependencies(), defaultsMayDiffer)
}

func firstDefaults(ch *chart.Chart) (first []byte, hasMore bool) {
	file := rawFile(ch, "values.yaml")
	if file == nil {
		return nil, false
	}
	return FirstDocument(file.Data)
}

var blockScalar = regexp.MustCompile(` [|>][-+\d]*\s`)

// mayEndInScalarSpace reports whether trimming a document may change a block scalar at its end.
func mayEndInScalarSpace(document string) bool {
	if strings.Contains(document, " |+") || strings.Contains(document, " >+") {
		return true
	}

	text := strings.TrimRight(document, "\n")
	endsInSpace := strings.HasSuffix(text, " ") || strings.HasSuffix(text, "\t")
	return endsInSpace && blockScalar.MatchString(text)
}

// trimDocuments trims each document as Helm 3 does. An empty text stays nil or non-nil, as it was.
func trimDocuments(text []byte) []byte {
	if len(text) == 0 {
		return text
	}

	var trimmed []string
	for _, document := range SplitDocuments(string(text)) {
		trimmed = append(trimmed, strings.TrimSpace(document)+"\n")
	}
	return []byte(strings.Join(trimmed, "---\n"))
}

// keepFirstDefaults gives a clone and its subcharts the defaults that Helm 3 loads.
func keepFirstDefaults(ch *chart.Chart) error {
	if first, hasMore := firstDefaults(ch); hasMore {
		values, err := ParseValues(first)
		if err != nil {
			return err
		}
		ch.Values = values
	}

	for _, sub := range ch.Dependencies() {
		if err := keepFirstDefaults(sub); err != nil {
			return err
		}
	}
	return nil
}

// valuesOfHelm3 returns the values that a chart and its subcharts see. It modifies no argument.
func valuesOfHelm3(ch *chart.Chart, given map[string]any) map[string]any {
	values := overlay(given, ch.Values, removeNulls)

	for _, sub := range ch.Dependencies() {
		name := sub.Name()
		if value, isSet := given[name]; isSet && value == nil && values[name] == nil {
			values[name] = valuesOfHelm3(sub, withGlobals(nil, values))
			continue
		}

		// A null for a subchart is passed on, to remove that chart's own default.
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
		switch {
		case isTable:
			out[key] = overlay(table, tableAt(defaults, key), nulls)
		case value != nil, !hasDefault, nulls == keepNulls:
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

// withGlobals puts the globals of a parent over those of a subchart, unless only one of two values is a map.
func withGlobals(subchartValues, parent map[string]any) map[string]any {
	if !isTableOrUnset(subchartValues, common.GlobalKey) || !isTableOrUnset(parent, common.GlobalKey) {
		return subchartValues
	}

	ownGlobals := tableAt(subchartValues, common.GlobalKey)
	inherited := maps.Clone(tableAt(parent, common.GlobalKey))
	maps.DeleteFunc(inherited, func(key string, _ any) bool {
		_, isSet := ownGlobals[key]
		return isSet && isTableOrUnset(ownGlobals, key) != isTableOrUnset(inherited, key)
	})
	return overlay(map[string]any{common.GlobalKey: overlay(inherited, ownGlobals, keepNulls)}, subchartValues, keepNulls)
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
