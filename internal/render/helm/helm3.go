package helm

import (
	"bytes"
	"regexp"
	"slices"
	"strings"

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
