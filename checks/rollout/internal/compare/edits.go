package compare

import (
	"reflect"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// edit is the smallest field in which two YAML trees differ. old is absent if the field is added, and
// new if it is removed.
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

func (e edit) addsOrRemoves() bool { return e.old.Present() != e.new.Present() }

// narrowed gives an added or removed value a more precise path, by descending while there is only one
// child. Adding the item {name: registry, value: mirror} becomes an edit of that item's value.
func (e edit) narrowed() edit {
	for e.addsOrRemoves() {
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

// treeDiffer walks an old and a new YAML tree together, and records their edits. It also builds a copy of
// the new tree with one edit undone, to test whether that edit causes a rollout:
//
//	old       {replicas: 3, version: v1.32.1}
//	new       {replicas: 5, version: v1.32.4}   edit 0 is replicas, and edit 1 is version
//	undo: 1   {replicas: 5, version: v1.32.1}
type treeDiffer struct {
	edits []edit
	// undo is the index of the edit that the copy leaves out, or undoNothing.
	undo int
	err  error
}

const undoNothing = -1

// findEdits lists where two values differ.
func findEdits(old, changed model.Value) ([]edit, error) {
	differ := treeDiffer{undo: undoNothing}
	differ.walk(old, changed, changed)
	return differ.edits, differ.err
}

// withoutEdit returns the changed value with one edit reverted. undo is its index in the result of
// findEdits, which walks the trees in the same order.
func withoutEdit(old, changed model.Value, undo int) (any, error) {
	differ := treeDiffer{undo: undo}
	out, _ := differ.walk(old, changed, changed)
	return out, differ.err
}

// walk records the edits between two values. It returns a copy of changed without the edit d.undo, or false if
// the field is then absent. parent is the new map or list around changed, at which a removal is reported.
func (d *treeDiffer) walk(old, changed, parent model.Value) (any, bool) {
	switch {
	case old.IsMap() && changed.IsMap():
		return d.walkMaps(old, changed), true
	case listOrAbsent(old) && listOrAbsent(changed):
		if items, ok := pairItems(old.Items(), changed.Items()); ok && len(items) > 0 {
			container := changed
			if !changed.Present() { // The list is removed.
				container = parent
			}
			out := d.walkItems(items, container)
			// A removed list comes back if the undo restores one of its items.
			return out, len(out) > 0 || container.IsList()
		}
	}
	return d.walkLeaf(old, changed, parent)
}

// walkLeaf is walk for values that count as a single edit, such as scalars or a reordered list.
func (d *treeDiffer) walkLeaf(old, changed, parent model.Value) (copied any, present bool) {
	oldData := d.decode(old)
	newData := d.decode(changed)
	if old.Present() == changed.Present() && reflect.DeepEqual(oldData, newData) {
		return newData, changed.Present()
	}

	e := edit{old: old, new: changed, at: changed}
	if !changed.Present() {
		e.at = parent
	} else if changed.IsList() {
		e.at = firstDifferentItem(old.Items(), changed)
	}

	d.edits = append(d.edits, e)
	if d.undo == len(d.edits)-1 {
		return oldData, old.Present()
	}
	return newData, changed.Present()
}

func listOrAbsent(v model.Value) bool { return v.IsList() || !v.Present() }

func (d *treeDiffer) decode(v model.Value) any {
	out, err := poolspec.Decode(v)
	if err != nil && d.err == nil {
		d.err = err
	}
	return out
}

func (d *treeDiffer) walkMaps(old, changed model.Value) map[string]any {
	out := map[string]any{}
	for key, v := range changed.Fields() {
		if value, ok := d.walk(old.Get(key), v, changed); ok {
			out[key] = value
		}
	}

	for key, v := range old.Fields() {
		if changed.Get(key).Present() {
			continue
		}
		if value, ok := d.walk(v, changed.Get(key), changed); ok {
			out[key] = value
		}
	}
	return out
}

func (d *treeDiffer) walkItems(items []itemPair, container model.Value) []any {
	out := []any{}
	for _, item := range items {
		if value, ok := d.walk(item.old, item.new, container); ok {
			out = append(out, value)
		}
	}
	return out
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
