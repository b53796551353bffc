package helm

import (
	"slices"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/partial"
)

// hidesValues reports whether some values of a release are not known. That has three causes:
//
//   - A whole source of values cannot be read, such as a Secret that is not in the repository. It may set
//     any value (or any in HiddenKeys), except the Overrides, which are merged after it.
//   - The values at the paths in Assumed are only probable, like a ${variable} that was not substituted.
//   - Single values are encrypted.
func (r Release) hidesValues() bool {
	return r.hasUnreadableSource() || len(r.Assumed) > 0 || r.hasEncryptedValues()
}

// hasEncryptedValues reports whether Values has ciphertext that is decrypted on its way to the cluster.
// Without decryption, the chart gets the ciphertext as ordinary text.
func (r Release) hasEncryptedValues() bool { return r.Decrypted && containsHidden(r.Values) }

// hasUnreadableSource relies on Overrides being set, if only to an empty map, whenever there is such a source.
func (r Release) hasUnreadableSource() bool { return r.Overrides != nil }

// withUnknownValues copies the merged values, and tags the unknown ones so that package partial can
// trace them through the templates.
func (r Release) withUnknownValues(values map[string]any) map[string]any {
	out := replaceHidden(values, partial.Ciphertext).(map[string]any)
	for _, path := range r.Assumed {
		assume(out, path, strings.Join(path, "."))
	}
	if !r.hasUnreadableSource() {
		return out
	}

	if r.HiddenKeys == nil { // The hidden values may set any key.
		partial.MarkOverridable(out, r.Overrides)
	} else {
		partial.MarkKeysOverridable(out, r.Overrides, r.HiddenKeys)
	}
	return out
}

// assume marks the value at a path as only probable, under the name id. It edits maps and lists in place,
// and returns what takes the place of value.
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

// dependsOnHidden reports whether the real value at a path may differ, so that a violation of the
// chart's schema there proves nothing.
func (r Release) dependsOnHidden(values map[string]any, path []string) bool {
	if containsHidden(valueAt(values, path)) || anyOverlaps(r.Assumed, path) {
		return true
	}
	return r.unreadableSourceMaySet(path) && !r.isOverridden(path)
}

func (r Release) unreadableSourceMaySet(path []string) bool {
	if !r.hasUnreadableSource() {
		return false
	}
	maySetAnyKey := r.HiddenKeys == nil
	// Helm copies the global values into every subchart, where they have another path.
	return maySetAnyKey || anyOverlaps(r.HiddenKeys, path) || slices.Contains(path, "global")
}

// isOverridden reports whether Overrides has a scalar or a list at or above a path. A map does not
// count, because Helm merges maps.
func (r Release) isOverridden(path []string) bool {
	for end := 1; end <= len(path); end++ {
		override := valueAt(r.Overrides, path[:end])
		if _, isMap := override.(map[string]any); !isMap {
			return override != nil
		}
	}
	return false
}

// anyOverlaps reports whether one of paths is at, above or below path.
func anyOverlaps(paths [][]string, path []string) bool {
	return slices.ContainsFunc(paths, func(other []string) bool {
		n := min(len(other), len(path))
		return slices.Equal(other[:n], path[:n])
	})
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
