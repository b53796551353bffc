package predict

import (
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// same compares two values as an API server stores them: style and order of keys
// do not count, and neither does the difference between nothing, null and an
// empty collection.
func same(a, b model.Value) bool {
	switch {
	case a.Blank() || b.Blank():
		return a.Blank() && b.Blank()
	case a.IsMap() && b.IsMap():
		return !slices.ContainsFunc(keys(a, b), func(key string) bool { return !same(a.Find(key), b.Find(key)) })
	case a.IsList() && b.IsList():
		return slices.EqualFunc(a.Items(), b.Items(), same)
	case a.IsScalar() && b.IsScalar():
		return poolspec.Text(a) == poolspec.Text(b)
	}
	return false
}

// keys of two mappings, sorted.
func keys(a, b model.Value) []string {
	var out []string
	for _, v := range []model.Value{a, b} {
		for key := range v.Fields() {
			out = append(out, key)
		}
	}
	return lists.Set(out)
}

// differs says how a field changes; only scalars are shown.
func differs(path string, before, now model.Value) string {
	if show(before) == "" || show(now) == "" {
		return path + " changes"
	}
	return fmt.Sprintf("%s: %s becomes %s", path, show(before), show(now))
}

// edit is a field that differs between two sides.
type edit struct {
	path        string
	before, now model.Value
}

// edits descends into two values for as long as both are mappings.
func edits(path string, before, now model.Value) []edit {
	if !before.IsMap() || !now.IsMap() {
		return []edit{{path, before, now}}
	}

	var out []edit
	for _, key := range keys(before, now) {
		if a, b := before.Get(key), now.Get(key); !same(a, b) {
			out = append(out, edits(tree.Join(path, key), a, b)...)
		}
	}
	return out
}

func show(v model.Value) string {
	switch {
	case !v.Exists():
		return "nothing"
	case v.IsScalar():
		return v.Text()
	}
	return ""
}

// names lists the names of references, in order.
func names(list model.Value) []string {
	return lists.Map(list.Items(), func(item model.Value) string { return item.Get("name").Text() })
}
