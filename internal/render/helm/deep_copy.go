package helm

import (
	"reflect"

	"helm.sh/helm/v4/pkg/chart/common"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shortcut"
)

// Some charts call `deepCopy $` in dozens of places. That includes .Files, which Sprig copies byte by byte
// through reflection, so a render takes many seconds. No template function modifies a byte, so the copy
// can share them. It needs its own map of files, because `merge` can modify that.

// deepCopy replaces Sprig's function of that name.
func deepCopy(value any) any {
	if copied, ok := copyQuickly(value); ok {
		return copied
	}
	return sprigFunctions()["deepCopy"].(func(any) any)(value)
}

// mustDeepCopy replaces Sprig's function of that name.
func mustDeepCopy(value any) (any, error) {
	if copied, ok := copyQuickly(value); ok {
		return copied, nil
	}
	return copyWithSprig(value)
}

func copyWithSprig(value any) (any, error) {
	return sprigFunctions()["mustDeepCopy"].(func(any) (any, error))(value)
}

// copyQuickly leaves nil and all failures to Sprig, so that a chart gets the same error as in Helm.
func copyQuickly(value any) (_ any, ok bool) {
	if value == nil || !shortcut.Allowed() {
		return nil, false
	}
	copied, err := copySharingFiles(value)
	return copied, err == nil
}

// copySharingFiles copies the types that it lists, and passes all others to Sprig. The sandbox has refused any cycle.
func copySharingFiles(value any) (any, error) {
	switch value := value.(type) {
	case nil, string, bool, int, int64, float64:
		return value, nil
	case map[string]any:
		return copyMap(value)
	case common.Values:
		copied, err := copyMap(value)
		return common.Values(copied), err
	case []any:
		return copyList(value)
	}

	// Helm does not export the type of .Files.
	if files := reflect.ValueOf(value); files.CanConvert(reflect.TypeFor[map[string][]byte]()) && !files.IsNil() {
		copied := reflect.MakeMapWithSize(files.Type(), files.Len())
		for name, content := range files.Seq2() {
			copied.SetMapIndex(name, content)
		}
		return copied.Interface(), nil
	}
	return copyWithSprig(value)
}

func copyMap(entries map[string]any) (copied map[string]any, err error) {
	if entries == nil {
		return nil, nil
	}
	copied = make(map[string]any, len(entries))
	for key, entry := range entries {
		if copied[key], err = copySharingFiles(entry); err != nil {
			return nil, err
		}
	}
	return copied, nil
}

func copyList(items []any) (copied []any, err error) {
	if items == nil {
		return nil, nil
	}
	copied = make([]any, len(items), cap(items)) // Sprig's `slice` can reach the spare capacity.
	for i, item := range items {
		if copied[i], err = copySharingFiles(item); err != nil {
			return nil, err
		}
	}
	return copied, nil
}
