package chart

import (
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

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

// setValues reads the Helm values of a release into options, and marks those that are not known.
// options.Assumed gets the paths of values that are only probable, such as an unsubstituted
// ${variable}. options.Overrides is nil unless a values file cannot be read. It then holds the values
// that are merged after that file, which alone are certain.
func setValues(r *render.Recipe, rel *Release, c *helm.Chart, options *helm.Release) (err error) {
	options.Values, err = rel.ReadValues(c)
	if err != nil {
		return err
	}
	options.Defaults, err = rel.readDefaults(c)
	if err != nil {
		return err
	}
	if rel.ReadOverrides != nil {
		options.Overrides, err = rel.ReadOverrides(c)
		if err != nil {
			return err
		}
		options.Overrides = helm.MergeValues(Values{}, options.Overrides) // never nil
	}
	if isSOPSMetadata(options.Values[sopsKey]) {
		options.Values = maps.Clone(options.Values)
		delete(options.Values, sopsKey)
	}
	options.Decrypted = true // the real chart gets the plain text of encrypted values
	if def := r.Definition(); def != nil && rel.Incomplete {
		options.Assumed = pathsWithVariables(options.Values, nil)
		assumeOpaqueValues(def, options)
	}
	return nil
}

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

// assumeOpaqueValues marks Helm values as only probable where def has unknown (opaque) fields. That
// happens if def, a HelmRelease or Application, was itself rendered from inputs that cannot be read.
func assumeOpaqueValues(def *render.Object, options *helm.Release) {
	for _, field := range def.Opaque {
		keys := manifest.SplitPath(field.Field)
		value := manifest.ValueAt(def.Value, keys)
		valuesIndex := slices.IndexFunc(keys, func(key string) bool { return key == "values" || key == "valuesObject" })
		switch {
		case valuesIndex < 0, render.IsHidden(value.Text()), model.ContainsVariable(value.Text()):
			continue // not a Helm value, or one that is already treated as unknown
		case valuesIndex+1 < len(keys) && value.Present() && !value.IsMap(): // a single value
			options.Assumed = append(options.Assumed, keys[valuesIndex+1:])
		case value.IsScalar(): // all values are in one unknown text, so none is certain
			options.Overrides = Values{}
		case options.Overrides == nil: // a map may have unknown keys, so only the visible values are certain
			options.Overrides = helm.MergeValues(Values{}, options.Values)
		}
	}
}

// IsSOPSField reports whether a path is in the metadata of SOPS.
func IsSOPSField(path string) bool { return strings.HasPrefix(path, sopsKey+".") }

// ContentNamedInValues returns the classes of objects (machines, ConfigMaps and so on) whose kinds or
// API groups appear in Helm values, since a chart may copy values into its output.
func ContentNamedInValues(v model.Value) (c manifest.Content) {
	manifest.VisitScalars(v, func(leaf model.Value) {
		if text := leaf.Text(); strings.ContainsAny(text, "/CS") { // a quick test for an apiVersion, ConfigMap or Secret
			c |= manifest.ContentMentionedIn(text)
		}
	})
	return c
}

// ContentNamedInFiles is ContentNamedInValues for values files.
func ContentNamedInFiles(s *render.Source, names []string) (c manifest.Content) {
	for _, name := range names {
		text, _ := s.Tree.ReadFile(name) // rendering reports it
		c |= manifest.ContentMentionedIn(string(text))
	}
	return c
}

// TrimForHelmVersion cuts each values file to its first YAML document if r renders as Helm 3, which
// ignores the others. It notes in r if the Helm version makes a difference.
func TrimForHelmVersion(r *render.Recipe, files ...render.File) []render.File {
	files = slices.Clone(files)
	for i := range files {
		first, hasMore := helm.FirstDocument(files[i].Text)
		if hasMore {
			r.StepState.NoteHelmDifference()
		}
		if r.UsesHelm3() {
			files[i].Text = first
		}
	}
	return files
}

// MergeFiles merges values files in order.
func MergeFiles(files []render.File) (Values, error) {
	merged := Values{}
	for _, f := range files {
		parsed, err := helm.ParseValues(f.Text)
		if err != nil {
			line := 1
			if m := errorLine.FindStringSubmatch(err.Error()); m != nil {
				line, _ = strconv.Atoi(m[1]) // the pattern has only digits
			}
			return nil, manifest.Errorf(model.Position{File: f.Name, Line: line}, "not valid YAML, or not a map of values")
		}
		merged = helm.MergeValues(merged, parsed)
	}
	return merged, nil
}

var errorLine = regexp.MustCompile(`line (\d{1,9}):`)
