package compare

import (
	"reflect"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// edit is one place where two trees differ, as small as it can be told. A side
// that lacks the place has an absent value.
type edit struct {
	old, new model.Value
	// at is the value to point at: the new one, or what holds the place that was
	// taken away.
	at model.Value
	// followed is true for the name of a template that is compared with the one before.
	followed bool
}

// value is the side that says where the edit is.
func (e edit) value() model.Value {
	if e.new.Present() {
		return e.new
	}
	return e.old
}

// narrowed follows maps that came or went as a whole down to where there is more
// than one thing to tell; the name of a list's item is none.
func (e edit) narrowed() edit {
	for e.old.Present() != e.new.Present() {
		var only model.Value
		fields := 0
		if items := e.value().Items(); len(items) == 1 && items[0].IsMap() {
			only = items[0]
			fields = 1
		}

		for key, v := range e.value().Fields() {
			if key != "name" || !strings.HasSuffix(e.value().Path(), "]") {
				only = v
				fields++
			}
		}

		if fields != 1 {
			break
		}
		if e.new.Present() {
			e.new = only
			e.at = only
		} else {
			e.old = only
		}
	}
	return e
}

// merger walks two trees side by side.
type merger struct {
	edits []edit
	// undo is the index of the edit that the merged tree leaves out, -1 for none.
	undo int
	err  error
}

// edits lists where two values differ.
func edits(old, changed model.Value) ([]edit, error) {
	m := merger{undo: -1}
	m.merge(old, changed, changed)
	return m.edits, m.err
}

// without is the changed value with one of its edits taken back.
func without(old, changed model.Value, undo int) (any, error) {
	m := merger{undo: undo}
	out, _ := m.merge(old, changed, changed)
	return out, m.err
}

// merge returns the value to take, and whether there is one.
func (m *merger) merge(old, changed, parent model.Value) (any, bool) {
	switch {
	case old.IsMap() && changed.IsMap():
		return m.maps(old, changed), true
	case listOrAbsent(old) && listOrAbsent(changed):
		if items, ok := pairs(old.Items(), changed.Items()); ok && len(items) > 0 {
			if !changed.Present() {
				changed = parent
			}
			out := m.list(items, changed)
			return out, len(out) > 0 || changed.IsList()
		}
	}

	a := m.plain(old)
	b := m.plain(changed)
	if old.Present() == changed.Present() && reflect.DeepEqual(a, b) {
		return b, changed.Present()
	}

	e := edit{old: old, new: changed, at: changed}
	if !changed.Present() {
		e.at = parent
	} else if changed.IsList() {
		e.at = firstNew(old.Items(), changed)
	}

	m.edits = append(m.edits, e)
	if m.undo == len(m.edits)-1 {
		return a, old.Present()
	}
	return b, changed.Present()
}

func listOrAbsent(v model.Value) bool { return v.IsList() || !v.Present() }

func (m *merger) plain(v model.Value) any {
	out, err := poolspec.Plain(v)
	if err != nil && m.err == nil {
		m.err = err
	}
	return out
}

func (m *merger) maps(old, changed model.Value) map[string]any {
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

func (m *merger) list(items [][2]model.Value, changed model.Value) []any {
	out := []any{}
	for _, item := range items {
		if value, ok := m.merge(item[0], item[1], changed); ok {
			out = append(out, value)
		}
	}
	return out
}

// pairs matches the items of two lists of maps: by name where every item has one
// of its own, else by position in lists of one length. Of anything else the whole
// list is one edit, as is one whose order changes.
func pairs(old, changed []model.Value) ([][2]model.Value, bool) {
	for _, key := range []string{"name", "class", "topologyName", "path"} {
		before, inOld := byKey(old, key)
		after, inNew := byKey(changed, key)
		if inOld && inNew {
			return joined(old, changed, key, before, after)
		}
	}

	if len(old) != len(changed) {
		return nil, false
	}

	out := make([][2]model.Value, len(old))
	for i := range old {
		if !old[i].IsMap() || !changed[i].IsMap() {
			return nil, false
		}
		out[i] = [2]model.Value{old[i], changed[i]}
	}
	return out, true
}

func byKey(items []model.Value, key string) (map[string]int, bool) {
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

func joined(old, changed []model.Value, key string, before, after map[string]int) ([][2]model.Value, bool) {
	var out [][2]model.Value
	last := -1
	for _, item := range changed {
		i, both := before[item.Get(key).Text()]
		if !both {
			out = append(out, [2]model.Value{{}, item})
			continue
		}
		if i < last {
			return nil, false
		}

		last = i
		out = append(out, [2]model.Value{old[i], item})
	}

	for _, item := range old {
		if _, both := after[item.Get(key).Text()]; !both {
			out = append(out, [2]model.Value{item, {}})
		}
	}
	return out, true
}

// firstNew is the first item that the old list does not have at its place, or the
// list itself.
func firstNew(old []model.Value, list model.Value) model.Value {
	for i, item := range list.Items() {
		if i >= len(old) {
			return item
		}
		a, _ := poolspec.Plain(old[i])
		if b, _ := poolspec.Plain(item); !reflect.DeepEqual(a, b) {
			return item
		}
	}
	return list
}
