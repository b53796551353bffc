package engine

import (
	"fmt"
	"maps"
	"reflect"
	"regexp"
	"slices"

	"k8s.io/apimachinery/pkg/runtime"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
)

// Difference is a field whose desired value differs from what machines have.
type Difference struct {
	// Path is the field's path in the control plane or pool, in v1beta2.
	Path string
	// From and To are "" where the field is not set, and Hidden where the content
	// could be a secret.
	From, To string
}

// Hidden stands for content that is not shown.
const Hidden = "(changed)"

// Differences lists the fields in which two objects differ, by path. Lists of
// different lengths are one field.
func Differences(path string, from, to any) []Difference {
	if Equal(from, to) {
		return nil
	}

	a, wasMap := from.(Object)
	b, isMap := to.(Object)
	wasMapOrNothing := wasMap || from == nil
	isMapOrNothing := isMap || to == nil
	if wasMapOrNothing && isMapOrNothing {
		var out []Difference
		for _, key := range slices.Sorted(maps.Keys(union(a, b))) {
			out = append(out, Differences(tree.Join(path, key), a[key], b[key])...)
		}
		return out
	}

	old, wasList := from.([]any)
	changed, isList := to.([]any)
	bothLists := wasList && isList
	if bothLists && len(old) == len(changed) {
		var out []Difference
		for i := range old {
			out = append(out, Differences(fmt.Sprintf("%s[%d]", path, i), old[i], changed[i])...)
		}
		return out
	}
	return []Difference{{Path: path, From: displayValue(path, from), To: displayValue(path, to)}}
}

// Equal is reflect.DeepEqual, but much faster on the maps and lists of an Object.
func Equal(a, b any) bool {
	switch a := a.(type) {
	case Object:
		b, ok := b.(Object)
		sameForm := ok && (a == nil) == (b == nil)
		return sameForm && maps.EqualFunc(a, b, Equal)
	case []any:
		b, ok := b.([]any)
		sameForm := ok && (a == nil) == (b == nil)
		return sameForm && slices.EqualFunc(a, b, Equal)
	case string, int64, bool:
		return a == b
	}
	return reflect.DeepEqual(a, b)
}

func union(a, b Object) Object {
	out := maps.Clone(a)
	if out == nil {
		out = Object{}
	}
	maps.Copy(out, b)
	return out
}

var (
	bootstrapField            = regexp.MustCompile(`(^|\.)kubeadmConfigSpec\.`)
	clusterConfigurationField = regexp.MustCompile(`(^|\.)kubeadmConfigSpec\.clusterConfiguration\.`)
)

// displayValue returns a scalar as text, or Hidden for maps, lists and values that may be secret.
func displayValue(path string, v any) string {
	switch v := v.(type) {
	case nil:
		return ""
	case Object, []any:
		return Hidden
	case string:
		if isBootstrapContent(path) || !mask.IsPrintable(path, v) {
			return Hidden
		}
	}
	return fmt.Sprint(v)
}

// isBootstrapContent reports whether a path is in a kubeadm configuration and may hold a secret. Only
// the fields of clusterConfiguration that are not free-form are safe.
func isBootstrapContent(path string) bool {
	if !bootstrapField.MatchString(path) {
		return false
	}
	return !clusterConfigurationField.MatchString(path) || mask.IsFreeFormPath(path)
}

func toUnstructured(typed any) (Object, error) {
	out, err := runtime.DefaultUnstructuredConverter.ToUnstructured(typed)
	if err != nil {
		return nil, fmt.Errorf("write: %w", err)
	}
	return out, nil
}

// typedDifferences is Differences for Go structs.
func typedDifferences(path string, before, after any) ([]Difference, error) {
	from, err := toUnstructured(before)
	if err != nil {
		return nil, err
	}
	to, err := toUnstructured(after)
	return Differences(path, from, to), err
}
