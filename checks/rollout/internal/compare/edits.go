package compare

import (
	"reflect"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// edit is the smallest field in which two YAML trees differ. The value is absent on a side that lacks
// the field.
type edit struct {
	old, new model.Value
	// at is the value that findings point at: the new value, or the parent of a removed field.
	at model.Value
	// isTemplateRename is true if the edit refers to another template, whose content is compared instead.
	isTemplateRename bool
}

// value returns the new value, or the old one if the field is removed.
func (e edit) value() model.Value {
	if e.new.Present() {
		return e.new
	}
	return e.old
}

// narrowed gives an added or removed value a more precise path, by descending while there is only one
// child. Adding the item {name: registry, value: mirror} becomes an edit of that item's value.
func (e edit) narrowed() edit {
	for e.old.Present() != e.new.Present() {
		child, ok := onlyChild(e.value())
		if !ok {
			break
		}
		if e.new.Present() {
			e.new, e.at = child, child
		} else {
			e.old = child
		}
	}
	return e
}

// onlyChild returns the single map in a list, or the single field of a map. The name of a list item
// does not count as a field.
func onlyChild(v model.Value) (child model.Value, ok bool) {
	if items := v.Items(); len(items) == 1 && items[0].IsMap() {
		return items[0], true
	}

	fields := 0
	for key, field := range v.Fields() {
		namesListItem := key == "name" && strings.HasSuffix(v.Path(), "]")
		if !namesListItem {
			child = field
			fields++
		}
	}
	return child, fields == 1
}

// treeDiffer walks an old and a new YAML tree together. It records their edits and builds the merged
// tree: a copy of the new one, optionally with one edit undone, to test whether that edit causes a rollout.
type treeDiffer struct {
	edits []edit
	// undo is the index of the edit that the merged tree leaves out, or undoNothing.
	undo int
	err  error
}

const undoNothing = -1

// findEdits lists where two values differ.
func findEdits(old, changed model.Value) ([]edit, error) {
	differ := treeDiffer{undo: undoNothing}
	differ.merge(old, changed, changed)
	return differ.edits, differ.err
}

// withoutEdit returns the changed value with one edit reverted. undo is its index in the result of
// findEdits, which walks the trees in the same order.
func withoutEdit(old, changed model.Value, undo int) (any, error) {
	differ := treeDiffer{undo: undo}
	out, _ := differ.merge(old, changed, changed)
	return out, differ.err
}

// merge returns the merged value, and whether it is present. parent is the new map or list around the
// value, at which the edit of a removed field points.
func (m *treeDiffer) merge(old, changed, parent model.Value) (any, bool) {
	switch {
	case old.IsMap() && changed.IsMap():
		return m.mergeMaps(old, changed), true
	case listOrAbsent(old) && listOrAbsent(changed):
		if items, ok := pairItems(old.Items(), changed.Items()); ok && len(items) > 0 {
			if !changed.Present() {
				changed = parent
			}
			out := m.mergeList(items, changed)
			return out, len(out) > 0 || changed.IsList()
		}
	}

	oldData := m.decode(old)
	newData := m.decode(changed)
	if old.Present() == changed.Present() && reflect.DeepEqual(oldData, newData) {
		return newData, changed.Present()
	}

	e := edit{old: old, new: changed, at: changed}
	if !changed.Present() {
		e.at = parent
	} else if changed.IsList() {
		e.at = firstDifferentItem(old.Items(), changed)
	}

	m.edits = append(m.edits, e)
	if m.undo == len(m.edits)-1 {
		return oldData, old.Present()
	}
	return newData, changed.Present()
}

func listOrAbsent(v model.Value) bool { return v.IsList() || !v.Present() }

func (m *treeDiffer) decode(v model.Value) any {
	out, err := poolspec.Decode(v)
	if err != nil && m.err == nil {
		m.err = err
	}
	return out
}

func (m *treeDiffer) mergeMaps(old, changed model.Value) map[string]any {
	out := map[string]any{}
	for key, v := range changed.Fields() {
		if value, ok := m.merge(old.Get(key), v, changed); ok {
			out[key] = value
		}
	}

	for key, v := range old.Fields() {
		if changed.Get(key).Present() {
			continue
		}
		if value, ok := m.merge(v, changed.Get(key), changed); ok {
			out[key] = value
		}
	}
	return out
}

func (m *treeDiffer) mergeList(items []itemPair, changed model.Value) []any {
	out := []any{}
	for _, item := range items {
		if value, ok := m.merge(item.old, item.new, changed); ok {
			out = append(out, value)
		}
	}
	return out
}

// itemPair is one item of a list on both sides. It is absent on one side if it is added or removed.
type itemPair struct{ old, new model.Value }

// pairItems matches the items of two lists of maps: by a unique key such as name, or else by position
// if the lengths are equal. It fails for other lists and for reordered ones, which then count as one edit.
func pairItems(old, changed []model.Value) ([]itemPair, bool) {
	for _, key := range []string{"name", "class", "topologyName", "path"} {
		before, inOld := indexByKey(old, key)
		after, inNew := indexByKey(changed, key)
		if inOld && inNew {
			return pairByKey(old, changed, key, before, after)
		}
	}

	if len(old) != len(changed) {
		return nil, false
	}

	out := make([]itemPair, len(old))
	for i := range old {
		if !old[i].IsMap() || !changed[i].IsMap() {
			return nil, false
		}
		out[i] = itemPair{old: old[i], new: changed[i]}
	}
	return out, true
}

// indexByKey maps each item's key to its index. It fails if a key is missing or repeated.
func indexByKey(items []model.Value, key string) (map[string]int, bool) {
	out := map[string]int{}
	for i, item := range items {
		name := item.Get(key)
		if _, twice := out[name.Text()]; twice || name.Text() == "" {
			return nil, false
		}
		out[name.Text()] = i
	}
	return out, true
}

// pairByKey pairs old and new items, with an absent value for added and removed ones. It fails if the
// order changed.
func pairByKey(old, changed []model.Value, key string, before, after map[string]int) ([]itemPair, bool) {
	var out []itemPair
	last := -1
	for _, item := range changed {
		i, inOld := before[item.Get(key).Text()]
		if !inOld {
			out = append(out, itemPair{new: item})
			continue
		}
		if i < last {
			return nil, false
		}

		last = i
		out = append(out, itemPair{old: old[i], new: item})
	}

	for _, item := range old {
		if _, inNew := after[item.Get(key).Text()]; !inNew {
			out = append(out, itemPair{old: item})
		}
	}
	return out, true
}

// firstDifferentItem returns the first item that differs from the old item at its index, or else the
// list itself.
func firstDifferentItem(old []model.Value, list model.Value) model.Value {
	for i, item := range list.Items() {
		if i >= len(old) {
			return item
		}
		a, _ := poolspec.Decode(old[i])
		if b, _ := poolspec.Decode(item); !reflect.DeepEqual(a, b) {
			return item
		}
	}
	return list
}
