package chart

import (
	"maps"
	"path"
	"slices"
	"strconv"
	"strings"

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
		options.Overrides = helm.MergeValues(Values{}, overrides) // nil would mean that every source is readable
	}

	if isSOPSMetadata(options.Values[sopsKey]) {
		options.Values = maps.Clone(options.Values)
		delete(options.Values, sopsKey)
	}
	options.Decrypted = true // the real chart gets the plain text of encrypted values
	if def := r.Definition(); def != nil && rel.Incomplete {
		options.Assumed = pathsWithVariables(options.Values, nil)
		assumeOpaqueValues(def, &options)
	}
	return options, nil
}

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
// of this release is uncertain too. Setting options.Overrides makes all values uncertain that it lacks.
func assumeOpaqueValues(def *render.Object, options *helm.Release) {
	for _, field := range def.Opaque {
		keys := manifest.SplitPath(field.Field)
		value := manifest.ValueAt(def.Value, keys)
		valuesIndex := slices.IndexFunc(keys, func(key string) bool { return key == "values" || key == "valuesObject" })
		if valuesIndex < 0 {
			continue
		}

		pathInValues := keys[valuesIndex+1:]
		switch {
		case render.IsHidden(value.Text()), model.ContainsVariable(value.Text()):
			continue // ciphertext and variables are already treated as unknown
		case len(pathInValues) > 0 && value.Present() && !value.IsMap(): // a single value
			options.Assumed = append(options.Assumed, pathInValues)
		case value.IsScalar(): // all values are in one unknown text, so none is certain
			options.Overrides = Values{}
		case options.Overrides == nil: // a map may have unknown keys, so only the visible values are certain
			options.Overrides = helm.MergeValues(Values{}, options.Values)
		}
	}
}

// IsSOPSField reports whether a path is in the metadata of SOPS.
func IsSOPSField(path string) bool { return strings.HasPrefix(path, sopsKey+".") }

// readDefaults merges the files that replace the chart's values.yaml. It returns nil if there are none.
func (rel *Release) readDefaults(c *helm.Chart) (Values, error) {
	var files []render.File
	for _, name := range rel.DefaultFiles {
		text, found := c.File(path.Clean(name))
		if rel.Source != nil {
			var err error
			text, err = rel.Source.Tree.ReadFile(name)
			found = err == nil
		}
		if found {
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
