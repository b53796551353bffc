package helm

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/partial"
)

// HiddenValue returns the placeholder for a value whose content and type cannot be read. digest is
// hexadecimal, and changes with the real value.
func HiddenValue(digest string) string { return hiddenPrefix + digest + "]" }

const (
	hiddenPrefix     = "ENC[hidden:"
	ciphertextPrefix = "ENC[AES256_GCM,"
)

var ciphertextType = regexp.MustCompile(`^ENC\[AES256_GCM,[^\]]*type:(\w+)\]$`)

// standInsByType are the values that are rendered in place of ciphertext, by its SOPS type. Helm reads
// every number as a float.
var standInsByType = map[string]any{"str": "hidden", "bytes": "hidden", "int": 1.0, "float": 1.0, "bool": true}

// standInFor returns the value to render for a text that is SOPS ciphertext or a HiddenValue.
func standInFor(text string) (value any, typeKnown, isHidden bool) {
	if !strings.Contains(text, ciphertextPrefix) && !strings.HasPrefix(text, hiddenPrefix) {
		return nil, false, false
	}
	if m := ciphertextType.FindStringSubmatch(text); m != nil && standInsByType[m[1]] != nil {
		return standInsByType[m[1]], true, true
	}
	return standInsByType["str"], false, true
}

// replaceHidden copies values, and replaces each hidden one by the result of with.
func replaceHidden(value any, with func(text string, standIn any, typed bool) any) any {
	switch value := value.(type) {
	case map[string]any:
		out := make(map[string]any, len(value))
		for key, entry := range value {
			out[key] = replaceHidden(entry, with)
		}
		return out
	case []any:
		out := make([]any, 0, len(value))
		for _, item := range value {
			// SOPS stores a comment in a list as an item.
			if text, _ := item.(string); !strings.HasPrefix(text, ciphertextPrefix) || !strings.HasSuffix(text, "type:comment]") {
				out = append(out, replaceHidden(item, with))
			}
		}
		return out
	case string:
		if standIn, typed, hidden := standInFor(value); hidden {
			return with(value, standIn, typed)
		}
	}
	return value
}

func withStandIns(values map[string]any) map[string]any {
	return replaceHidden(values, func(_ string, standIn any, _ bool) any { return standIn }).(map[string]any)
}

func containsHidden(value any) (found bool) {
	replaceHidden(value, func(string, any, bool) any {
		found = true
		return nil
	})
	return found
}

// hidesValues reports whether some values are not known.
func (r Release) hidesValues() bool {
	return r.Overrides != nil || len(r.Assumed) > 0 || r.Decrypted && containsHidden(r.Values) // Overrides: a file is unreadable
}

// withUnknownValues copies the values of a chart and its subcharts, and marks what is not known. If a
// values file cannot be read, it may override any value (or any in HiddenKeys) that Overrides lacks.
func (r Release) withUnknownValues(values map[string]any) map[string]any {
	out := replaceHidden(values, partial.Ciphertext).(map[string]any)
	for _, path := range r.Assumed {
		assume(out, path, strings.Join(path, "."))
	}
	switch {
	case r.Overrides == nil: // all layers can be read
	case r.HiddenKeys == nil:
		partial.MarkOverridable(out, r.Overrides)
	default:
		partial.MarkKeysOverridable(out, r.Overrides, r.HiddenKeys)
	}
	return out
}

// assume marks the value at a path as only probable, and returns the value to store.
func assume(value any, path []string, id string) any {
	if len(path) == 0 {
		return partial.Assume(id, value, partial.Assumed)
	}
	switch value := value.(type) {
	case map[string]any:
		for key, entry := range value {
			if key == path[0] {
				value[key] = assume(entry, path[1:], id)
			} else if path[0] == "global" { // Helm has copied it into the subcharts
				assume(entry, path, id)
			}
		}
	case []any:
		if i, err := strconv.Atoi(path[0]); err == nil && i >= 0 && i < len(value) {
			value[i] = assume(value[i], path[1:], id)
		}
	}
	return value
}

// dependsOnHidden reports whether hidden values may decide if the value at a path is valid.
func (r Release) dependsOnHidden(values map[string]any, path []string) bool {
	overlapsPath := func(assumed []string) bool {
		n := min(len(assumed), len(path))
		return slices.Equal(assumed[:n], path[:n])
	}
	if containsHidden(valueAt(values, path)) || slices.ContainsFunc(r.Assumed, overlapsPath) {
		return true
	}
	if r.Overrides == nil {
		return false
	}
	// Helm copies the global values into every subchart.
	if r.HiddenKeys != nil && !slices.ContainsFunc(r.HiddenKeys, overlapsPath) && !slices.Contains(path, "global") {
		return false
	}
	// The value is certain only if a later file sets it, or a list above it: a list replaces, but maps merge.
	for end := 1; end <= len(path); end++ {
		override := valueAt(r.Overrides, path[:end])
		if _, isMap := override.(map[string]any); !isMap {
			return override == nil
		}
	}
	return true
}

func valueAt(value any, path []string) any {
	for _, key := range path {
		m, _ := value.(map[string]any)
		list, _ := value.([]any)
		value = m[key]
		if i, err := strconv.Atoi(key); err == nil && i >= 0 && i < len(list) {
			value = list[i]
		}
	}
	return value
}
