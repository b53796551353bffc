package evaluate

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/ownership"
)

// field is one difference between two versions of an object.
type field struct {
	// path has "*" for the item of a list.
	path     []string
	old, new checks.Value
}

// pattern is a path and everything below it. "*" stands for any key or item.
type pattern []string

func patterns(dotted ...string) []pattern {
	return lists.Map(dotted, func(text string) pattern { return strings.Split(text, ".") })
}

func (f field) within(list []pattern) bool {
	for _, p := range list {
		if len(p) <= len(f.path) && slices.EqualFunc(p, f.path[:len(p)], stepMatches) {
			return true
		}
	}
	return false
}

func stepMatches(wanted, step string) bool { return wanted == "*" || wanted == step }

// paths names fields as a user would find them.
func paths(fields []field) []string {
	return lists.Distinct(lists.Map(fields, func(f field) string {
		if f.new.Exists() || !f.old.Present() {
			return f.new.Path()
		}
		return f.old.Path()
	}))
}

// changedFields compares two versions of an object, apart from its status and what a server
// adds to its metadata. An object of a cluster has fields that no manifest set: those
// count as removed only if an earlier apply owns them.
func changedFields(old, changed *checks.Object) []field {
	if old.Value == changed.Value {
		return nil
	}
	d := differ{stored: ownership.Stored(old), typed: kinds.InAPI(old.Group())}
	if d.stored && !ownership.Stored(changed) {
		owned := ownership.Of(old, nil)
		d.owned = &owned
	}
	for _, section := range []string{"labels", "annotations"} {
		d.compareMaps([]string{"metadata", section}, old.Get("metadata", section), changed.Get("metadata", section))
	}
	for _, key := range keysOf(old.Value, changed.Value) {
		if !slices.Contains([]string{"apiVersion", "kind", "metadata", "status", "sops"}, key) {
			d.compare([]string{key}, old.Get(key), changed.Get(key))
		}
	}
	return d.fields
}

type differ struct {
	fields []field
	// owned is nil unless the old version is one that a server stored.
	owned *ownership.Fields
	// stored is true if the old version comes from a server, where a controller may have
	// dropped its empty values.
	stored bool
	// typed is true if the API server drops nulls. In free-form values, a null switches off a default.
	typed bool
}

func (d *differ) add(path []string, old, changed checks.Value) {
	d.fields = append(d.fields, field{slices.Clone(path), old, changed})
}

func (d *differ) compare(path []string, old, changed checks.Value) {
	switch {
	case !changed.Exists() && !d.removes(path):
	case old.IsMap() && changed.IsMap():
		d.compareMaps(path, old, changed)
	case old.IsList() && changed.IsList():
		d.compareLists(path, old, changed)
	case !old.Exists() && !changed.Exists():
		if old.Null() != changed.Null() && !d.typed && !d.stored {
			d.add(path, old, changed)
		}
	case old.IsScalar() && changed.IsScalar() && d.sameScalar(old, changed):
	case d.stored && !old.Exists() && changed.IsList() && len(changed.Items()) == 0:
	default:
		d.add(path, old, changed)
	}
}

// removes reports whether leaving a field out of the manifest removes it from the object.
func (d *differ) removes(path []string) bool {
	if d.owned == nil {
		return true
	}
	return d.owned.Certain && !slices.Contains(path, "*") && d.owned.Get(path...).Owned()
}

// sameScalar tells false from "false" in free-form values, where a template takes the string for true.
func (d *differ) sameScalar(old, changed checks.Value) bool {
	if old.Text() != changed.Text() {
		return false
	}
	return d.typed || isNumberOrBool(old) == isNumberOrBool(changed)
}

func isNumberOrBool(v checks.Value) bool {
	return slices.Contains([]string{"!!bool", "!!int", "!!float"}, v.Tag())
}

func (d *differ) compareMaps(path []string, old, changed checks.Value) {
	for _, key := range keysOf(old, changed) {
		d.compare(append(path, key), old.Get(key), changed.Get(key))
	}
}

// compareLists pairs the items by their names if the remaining ones keep their order, which
// may matter, and else by position.
func (d *differ) compareLists(path []string, old, changed checks.Value) {
	before, after := old.Items(), changed.Items()
	path = append(path, "*")
	if len(before) == len(after) {
		for i := range before {
			d.compare(path, before[i], after[i])
		}
		return
	}
	remaining := map[string]bool{}
	for _, item := range after {
		remaining[itemName(item)] = true
	}
	for _, item := range before {
		if !remaining[itemName(item)] || itemName(item) == "" {
			d.add(path, item, checks.Value{})
			continue
		}
		for len(after) > 0 && itemName(after[0]) != itemName(item) {
			d.add(path, checks.Value{}, after[0])
			after = after[1:]
		}
		if len(after) == 0 {
			d.add(path, item, item) // moved
			continue
		}
		d.compare(path, item, after[0])
		after = after[1:]
	}
	for _, item := range after {
		d.add(path, checks.Value{}, item)
	}
}

func itemName(item checks.Value) string {
	return cmp.Or(item.Find("name").Text(), item.Find("class").Text())
}

// keysOf lists the keys of two maps, those of the second one first.
func keysOf(old, changed checks.Value) []string {
	var keys []string
	for key := range changed.Fields() {
		keys = append(keys, key)
	}
	for key := range old.Fields() {
		keys = append(keys, key)
	}
	return lists.Distinct(keys)
}
