package target

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
)

type entryKey struct {
	checks.Reference
	target Key
}

func (c *Comparison) collect() {
	entries, byName := make(map[entryKey]*Entry, len(c.Head)), make(map[checks.Reference][]*Entry, len(c.Head))
	entry := func(m Member) *Entry {
		key := entryKey{m.Reference(), m.Unit.Target}
		if entries[key] == nil {
			e := &Entry{Reference: key.Reference, Target: key.target}
			entries[key], byName[nameOf(m)], c.Entries = e, append(byName[nameOf(m)], e), append(c.Entries, e)
		}
		return entries[key]
	}
	for m := range members(Awake(c.Head)) {
		e := entry(m)
		e.Head = append(e.Head, m)
	}
	var homeless []Member
	for m := range members(c.Base) {
		if e := entries[entryKey{m.Reference(), m.Unit.Target}]; e != nil && !m.Unit.Dormant {
			e.Base = append(e.Base, m)
		} else {
			homeless = append(homeless, m)
		}
	}
	for _, m := range homeless {
		next := lists.Filter(byName[nameOf(m)], func(e *Entry) bool { return len(e.Base) == 0 && succeeds(e.Head[0], m) })
		if len(next) == 1 {
			moved := *m.Object.Object
			moved.Namespace = next[0].Namespace
			next[0].Base = []Member{{&render.Object{Object: &moved, Opaque: m.Opaque}, m.Unit}}
		} else if !m.Unit.Dormant {
			e := entry(m)
			e.Base = append(e.Base, m)
		}
	}
	for m := range members(lists.Filter(c.Head, func(u *Unit) bool { return u.Dormant })) {
		for _, e := range byName[nameOf(m)] {
			if e.Namespace == m.Namespace {
				e.Dormant = m.Object
			}
		}
	}
	for _, e := range c.Entries {
		e.dropContext()
	}
}

// nameOf is a reference without its namespace.
func nameOf(m Member) checks.Reference {
	return checks.Reference{GroupKind: m.GroupKind(), Name: m.Name}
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
