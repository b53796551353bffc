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

// Difference is one field of machines that is wanted otherwise now.
type Difference struct {
	// Path of the field in the object that wants it, in the hub version.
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
	return []Difference{{Path: path, From: text(path, from), To: text(path, to)}}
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
	// bootstrap is where content goes to nodes; of it only the configuration of the
	// cluster is shown, without arguments.
	bootstrap = regexp.MustCompile(`(^|\.)kubeadmConfigSpec\.`)
	harmless  = regexp.MustCompile(`(^|\.)kubeadmConfigSpec\.clusterConfiguration\.`)
)

func text(path string, v any) string {
	switch v := v.(type) {
	case nil:
		return ""
	case Object, []any:
		return Hidden
	case string:
		if isBootstrapContent(path) || !Harmless(path, v) {
			return Hidden
		}
	}
	return fmt.Sprint(v)
}

// isBootstrapContent reports whether a field of a bootstrap configuration may hold a secret.
func isBootstrapContent(path string) bool {
	if !bootstrap.MatchString(path) {
		return false
	}
	return !harmless.MatchString(path) || mask.FreeForm(path)
}

// Harmless reports whether the text of a field can be shown: it is one word, and no
// name on the path hints at a script or a secret.
func Harmless(path, text string) bool { return mask.Printable(path, text) }

// plain is a typed object, or a part of one, as data.
func plain(typed any) (Object, error) {
	out, err := runtime.DefaultUnstructuredConverter.ToUnstructured(typed)
	if err != nil {
		return nil, fmt.Errorf("write: %w", err)
	}
	return out, nil
}

// differences are those of two typed parts of objects.
func differences(path string, before, after any) ([]Difference, error) {
	from, err := plain(before)
	if err != nil {
		return nil, err
	}
	to, err := plain(after)
	return Differences(path, from, to), err
}
