package arrival

import (
	"slices"
	"strconv"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/ownership"
)

// stepKind says how a step finds its value.
type stepKind int

const (
	byField stepKind = iota
	// byKey finds an entry of a list wherever it is: webhooks and controllers add their own.
	byKey
	byIndex
)

// step leads to a field of a map or to an entry of a list.
type step struct {
	kind stepKind
	// name is the field, or the key of an entry and value the text of that key.
	name, value string
	index       int
}

func (s step) into(v checks.Value) checks.Value {
	if s.kind == byField {
		return v.Find(s.name)
	}
	for i, item := range v.Items() {
		if s.kind == byIndex && i == s.index || s.kind == byKey && item.Find(s.name).Text() == s.value {
			return item
		}
	}
	return checks.Value{}
}

type path []step

func (p path) then(s step) path { return append(slices.Clip(p), s) }

func (p path) in(v checks.Value) checks.Value {
	for _, s := range p {
		v = s.into(v)
	}
	return v
}

func (p path) String() string {
	var text string
	for _, s := range p {
		switch s.kind {
		case byField:
			text = tree.Join(text, s.name)
		case byKey:
			text += "[" + s.value + "]"
		case byIndex:
			text += "[" + strconv.Itoa(s.index) + "]"
		}
	}
	return text
}

// owner is what the object records about who applied the field.
func (p path) owner(live *checks.Object) ownership.Fields {
	owned, v := ownership.Of(live, nil), live.Value
	for _, s := range p {
		v = s.into(v)
		switch s.kind {
		case byField:
			owned = owned.Get(s.name)
		case byKey:
			owned = owned.Entry(s.name, v)
		case byIndex:
			return ownership.Fields{}
		}
	}
	return owned
}

// field is a scalar that a change sets, edits or removes, or a list whose entries cannot be paired.
type field struct {
	path     path
	old, new checks.Value
	// oldHidden is true if the old value is a stand-in.
	oldHidden bool
}

// diff lists the fields below a path that differ.
func diff(at path, old, changed checks.Value) []field {
	steps, divisible := stepsInto(old, changed)
	if !divisible {
		if equal(old, changed) {
			return nil
		}
		return []field{{path: at, old: old, new: changed}}
	}
	var out []field
	for _, s := range steps {
		out = append(out, diff(at.then(s), s.into(old), s.into(changed))...)
	}
	return out
}

// stepsInto pairs the parts of two values, of which one may be absent.
func stepsInto(a, b checks.Value) (steps []step, divisible bool) {
	switch {
	case bothAre(checks.Value.IsMap, a, b):
		for _, v := range []checks.Value{b, a} {
			for name := range v.Fields() {
				steps = append(steps, step{kind: byField, name: name})
			}
		}
		return lists.Distinct(steps), true
	case !bothAre(checks.Value.IsList, a, b):
		return nil, false
	}
	for _, key := range listKeys {
		if steps, ok := keyedSteps(key, a, b); ok {
			return steps, true
		}
	}
	items := b.Items()
	if len(items) != len(a.Items()) || slices.ContainsFunc(items, checks.Value.IsScalar) {
		return nil, false
	}
	for i := range items {
		steps = append(steps, step{kind: byIndex, index: i})
	}
	return steps, true
}

func bothAre(is func(checks.Value) bool, a, b checks.Value) bool {
	return is(a) && is(b) || is(a) && !b.Exists() || is(b) && !a.Exists()
}

// listKeys are the fields that name the entries of lists in Cluster API, its providers and HyperShift.
var listKeys = []string{"name", "class", "key", "path"}

// keyedSteps fails if the key does not tell the entries apart, or if their order changes.
func keyedSteps(key string, a, b checks.Value) ([]step, bool) {
	var sides [2][]step
	for i, list := range []checks.Value{a, b} {
		for _, item := range list.Items() {
			s := step{kind: byKey, name: key, value: item.Find(key).Text()}
			if s.value == "" || slices.Contains(sides[i], s) {
				return nil, false
			}
			sides[i] = append(sides[i], s)
		}
	}
	shared := func(s step) bool { return slices.Contains(sides[0], s) && slices.Contains(sides[1], s) }
	if !slices.Equal(lists.Filter(sides[0], shared), lists.Filter(sides[1], shared)) {
		return nil, false
	}
	return lists.Distinct(slices.Concat(sides[1], sides[0])), true
}
