package target

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

type entryKey struct {
	model.Reference
	target Key
}

func (m Member) key() entryKey { return entryKey{m.Reference(), m.Unit.Target} }

// entryIndex holds the entries while they are collected.
type entryIndex struct {
	all   []*Entry
	byKey map[entryKey]*Entry
	// byName ignores targets and namespaces.
	byName map[model.Reference][]*Entry
}

// collect makes the entries of both sides' objects.
func (c *Comparison) collect() {
	x := &entryIndex{
		byKey:  make(map[entryKey]*Entry, len(c.Head)),
		byName: make(map[model.Reference][]*Entry, len(c.Head)),
	}
	for m := range members(Awake(c.Head)) {
		e := x.entryFor(m)
		e.Head = append(e.Head, m)
	}

	// Objects that stay in their target come first, so that none is taken for one that moved.
	var departed []Member
	for m := range members(c.Base) {
		if e := x.byKey[m.key()]; e != nil && !m.Unit.Dormant {
			e.Base = append(e.Base, m)
		} else {
			departed = append(departed, m)
		}
	}
	for _, m := range departed {
		x.addDeparted(m)
	}

	for m := range members(lists.Filter(c.Head, func(u *Unit) bool { return u.Dormant })) {
		x.addDormant(m)
	}
	for _, e := range x.all {
		e.dropContext()
	}
	c.Entries = x.all
}

// entryFor finds or adds the entry of an object.
func (x *entryIndex) entryFor(m Member) *Entry {
	key := m.key()
	if e := x.byKey[key]; e != nil {
		return e
	}

	e := &Entry{Reference: key.Reference, Target: key.target}
	x.all = append(x.all, e)
	x.byKey[key] = e
	x.byName[nameOf(m)] = append(x.byName[nameOf(m)], e)
	return e
}

// addDeparted adds an object of the base that its target lacks in the head. It has moved if
// exactly one new object succeeds it. Otherwise it gets an entry without a Head.
func (x *entryIndex) addDeparted(m Member) {
	successors := lists.Filter(x.byName[nameOf(m)], func(e *Entry) bool { return len(e.Base) == 0 && succeeds(e.Head[0], m) })
	switch {
	case len(successors) == 1:
		moved := *m.Object.Object
		moved.Namespace = successors[0].Namespace
		successors[0].Base = []Member{{&render.Object{Object: &moved, Opaque: m.Opaque}, m.Unit}}
	case !m.Unit.Dormant:
		e := x.entryFor(m)
		e.Base = append(e.Base, m)
	}
}

func (x *entryIndex) addDormant(m Member) {
	for _, e := range x.byName[nameOf(m)] {
		if e.Namespace == m.Namespace {
			e.Dormant = m.Object
		}
	}
}

// nameOf is a reference without its namespace.
func nameOf(m Member) model.Reference {
	return model.Reference{GroupKind: m.GroupKind(), Name: m.Name}
}

// succeeds reports whether an object that is new in its target is one that the base has
// in another place. Folders only suggest targets, except those of Flux.
func succeeds(head, base Member) bool {
	now, was := head.Unit, base.Unit
	if was.Dormant {
		// A file that a controller takes over may have been applied by hand. A template was not.
		return was.Kind != string(discover.Chart) && len(base.Placeholders) == 0 && (head.Namespace == base.Namespace || !base.Find("metadata", "namespace").Exists())
	}
	if head.Namespace != base.Namespace {
		return false
	}
	if was.Definition == nil {
		return now.Definition != nil || now.Destination == was.Destination
	}
	return now.Definition != nil && now.Destination == was.Destination && !was.belowFlux()
}

// dropContext leaves out layout members that cannot count: those outside the selection
// if the selection has the name, and those that follow a delivered object.
func (e *Entry) dropContext() {
	selected := func(m Member) bool { return m.Unit.Selected }
	context := func(m Member) bool { return m.Unit.Definition == nil && !m.Unit.Selected }
	if slices.ContainsFunc(e.Base, selected) {
		e.Base, e.Head = slices.DeleteFunc(e.Base, context), slices.DeleteFunc(e.Head, context)
	} else if slices.ContainsFunc(e.Head, selected) {
		e.Head = slices.DeleteFunc(e.Head, context)
	}
	delivered := func(m Member) bool { return m.Unit.Definition != nil }
	if slices.ContainsFunc(e.Base, delivered) && len(e.Head) > 0 && !slices.ContainsFunc(e.Head, delivered) {
		e.Dormant, e.Head = e.Head[0].Object, nil
	}
}
