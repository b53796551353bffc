package chart

import (
	"fmt"
	"maps"
	"path"
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// withValues returns options with the Helm values of a release, and says which of them are uncertain:
//
//	valuesFrom: [{kind: Secret, name: a}]   # not in the repository, so it may set any value
//	values:
//	  size: large                           # merged last, so it is certain: it is in Overrides
//	  zone: ${ZONE}                         # not substituted: its path is in Assumed
//
// If Overrides is nil, all values but the Assumed ones are certain. Otherwise only those in it can be.
func withValues(r *render.Recipe, rel *Release, c *helm.Chart, options helm.Release) (helm.Release, error) {
	var err error
	if options.Values, err = rel.ReadValues(c); err != nil {
		return helm.Release{}, err
	}
	if options.Defaults, err = rel.readDefaults(c); err != nil {
		return helm.Release{}, err
	}
	if rel.hasUnreadableSource() {
		overrides, err := rel.ReadOverrides(c)
		if err != nil {
			return helm.Release{}, err
		}
		options.Overrides = nonNilCopy(overrides)
	}

	if isSOPSMetadata(options.Values[sopsKey]) {
		options.Values = maps.Clone(options.Values)
		delete(options.Values, sopsKey)
	}
	options.Decrypted = true // the real chart gets the plain text of encrypted values

	if def := r.Definition(); def != nil && rel.HasUnknownValues { // def is the HelmRelease or Application
		options.Assumed = pathsWithVariables(options.Values, nil)
		assumeOpaqueValues(def, &options)
	}
	return options, nil
}

func nonNilCopy(values Values) Values { return helm.MergeValues(Values{}, values) }

// sopsKey holds the metadata of a file that SOPS encrypted.
const sopsKey = "sops"

// ReadableValues reports whether the text of a values file shows its keys. SOPS leaves those
// of YAML and JSON readable, but encrypts any other file as one value.
func ReadableValues(text string) bool {
	if !render.IsHidden(text) {
		return true
	}
	parsed, err := helm.ParseValues([]byte(text))
	if err != nil || !isSOPSMetadata(parsed[sopsKey]) {
		return false
	}
	_, hasDataText := parsed["data"].(string)
	isOneEncryptedValue := hasDataText && len(parsed) <= 2 // only "data" and "sops"
	return !isOneEncryptedValue
}

func isSOPSMetadata(v any) bool {
	metadata, _ := v.(Values)
	if metadata["mac"] != nil {
		return true
	}
	return metadata["version"] != nil && len(metadata) == 1
}

// HiddenValue returns the placeholder for one unreadable value. fingerprint changes when the value does.
func HiddenValue(fingerprint string) string { return helm.HiddenValue(manifest.Hash(fingerprint)) }

// pathsWithVariables lists the paths of the values that hold a variable.
func pathsWithVariables(v any, path []string) (paths [][]string) {
	path = slices.Clip(path)
	switch v := v.(type) {
	case Values:
		for _, key := range slices.Sorted(maps.Keys(v)) {
			paths = append(paths, pathsWithVariables(v[key], append(path, key))...)
		}
	case []any:
		for i, item := range v {
			paths = append(paths, pathsWithVariables(item, append(path, strconv.Itoa(i)))...)
		}
	case string:
		if model.ContainsVariable(v) {
			return [][]string{path}
		}
	}
	return paths
}

// assumeOpaqueValues handles a HelmRelease or Application, def, that another chart has produced from
// inputs that cannot be read. If its field spec.values.size is then unknown (opaque), the value "size"
// of this release is uncertain too.
func assumeOpaqueValues(def *render.Object, options *helm.Release) {
	for _, field := range def.Opaque {
		keys := manifest.SplitPath(field.Field)
		value := manifest.ValueAt(def.Value, keys)
		valuesIndex := slices.IndexFunc(keys, func(key string) bool { return key == "values" || key == "valuesObject" })
		if valuesIndex < 0 {
			continue
		}

		pathInValues := keys[valuesIndex+1:]
		isSingleValue := len(pathInValues) > 0 && value.Present() && !value.IsMap()
		switch {
		case render.IsHidden(value.Text()), model.ContainsVariable(value.Text()):
			continue // ciphertext and variables are already treated as unknown
		case isSingleValue:
			options.Assumed = append(options.Assumed, pathInValues)
		case value.IsScalar(): // All values are in one unknown text, as in Argo CD's helm.values, so none is certain.
			options.Overrides = Values{}
		default: // A map may have unknown keys, so at most the visible values are certain.
			if options.Overrides == nil {
				options.Overrides = nonNilCopy(options.Values)
			}
		}
	}
}

// IsSOPSField reports whether a path is in the metadata of SOPS.
func IsSOPSField(path string) bool { return strings.HasPrefix(path, sopsKey+".") }

// readDefaults merges the files that replace the chart's values.yaml. It returns nil if there are none.
func (rel *Release) readDefaults(c *helm.Chart) (Values, error) {
	var files []render.File
	for _, name := range rel.DefaultFiles {
		if text, found := rel.readDefaultsFile(c, name); found {
			files = append(files, render.File{Name: name, Text: text})
		} else if !rel.OptionalDefaults {
			return nil, manifest.Errorf(model.Position{}, "the values file %s does not exist", name)
		}
	}
	if files == nil {
		return nil, nil
	}
	return MergeFiles(files)
}

// readDefaultsFile reads from the git source that holds the chart, if there is one, and else from the chart.
func (rel *Release) readDefaultsFile(c *helm.Chart, name string) (text []byte, found bool) {
	if rel.Source == nil {
		return c.File(path.Clean(name))
	}
	text, err := rel.Source.Tree.ReadFile(name)
	return text, err == nil
}

// valueWithoutChart returns a value that the user gives to a published chart. It is empty if the values are invalid,
// which rendering reports.
func (rel *Release) valueWithoutChart(keys ...string) render.ChartValue {
	textIn := func(read func(*helm.Chart) (Values, error)) string {
		values, err := read(nil)
		if value, _, _ := unstructured.NestedFieldNoCopy(values, keys...); err == nil && value != nil {
			return fmt.Sprint(value)
		}
		return ""
	}
	text := textIn(rel.ReadValues)
	return render.ChartValue{Text: text, MayBeOverridden: rel.hasUnreadableSource() && textIn(rel.ReadOverrides) != text}
}
