package predict

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// equalValues compares two values as an API server stores them. It ignores style and key order, and
// treats absent, null and empty collections alike.
func equalValues(a, b model.Value) bool {
	switch {
	case a.Blank() || b.Blank():
		return a.Blank() && b.Blank()
	case a.IsMap() && b.IsMap():
		return !slices.ContainsFunc(sortedKeyUnion(a, b), func(key string) bool { return !equalValues(a.Find(key), b.Find(key)) })
	case a.IsList() && b.IsList():
		return slices.EqualFunc(a.Items(), b.Items(), equalValues)
	case a.IsScalar() && b.IsScalar():
		return poolspec.Text(a) == poolspec.Text(b)
	}
	return false
}

func sortedKeyUnion(a, b model.Value) []string { return lists.SortedUnique(model.Keys(a, b)) }

// fieldEdit is a field that differs between the base and the manifests.
type fieldEdit struct {
	path        string
	before, now model.Value
}

// fieldEdits returns the differences of two unequal values, descending while both are mappings.
func fieldEdits(path string, before, now model.Value) []fieldEdit {
	if !before.IsMap() || !now.IsMap() {
		return []fieldEdit{{path, before, now}}
	}

	var out []fieldEdit
	for _, key := range sortedKeyUnion(before, now) {
		if a, b := before.Get(key), now.Get(key); !equalValues(a, b) {
			out = append(out, fieldEdits(tree.Join(path, key), a, b)...)
		}
	}
	return out
}

func referenceNames(list model.Value) []string {
	return lists.Map(list.Items(), func(item model.Value) string { return item.Get("name").Text() })
}
