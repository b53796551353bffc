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

func (m DeliveredObject) key() entryKey { return entryKey{m.Reference(), m.Unit.Target} }

// entryIndex collects the entries, one for each object name in each target (management cluster).
type entryIndex struct {
	all   []*Entry
	byKey map[entryKey]*Entry
	// byName ignores targets and namespaces.
	byName map[model.Reference][]*Entry
}

// collectEntries pairs the objects of head and base, each with the unit that renders it, into entries.
func (c *Comparison) collectEntries() {
	index := &entryIndex{
		byKey:  make(map[entryKey]*Entry, len(c.Head)),
		byName: make(map[model.Reference][]*Entry, len(c.Head)),
	}
	for m := range members(DeliveredUnits(c.Head)) {
		e := index.entryFor(m)
		e.RenderedInHead = append(e.RenderedInHead, m)
	}

	// Match the objects that stay in their target first, so that none is mistaken for one that moved.
	var departed []DeliveredObject
	for m := range members(c.Base) {
		if e := index.byKey[m.key()]; e != nil && !m.Unit.Undelivered {
			e.RenderedInBase = append(e.RenderedInBase, m)
		} else {
			departed = append(departed, m)
		}
	}
	for _, m := range departed {
		index.addDeparted(m)
	}

	for m := range members(lists.Filter(c.Head, func(u *Unit) bool { return u.Undelivered })) {
		index.addUndelivered(m)
	}
	for _, e := range index.all {
		e.dropIrrelevantMembers()
	}
	c.Entries = index.all
}

func (index *entryIndex) entryFor(m DeliveredObject) *Entry {
	key := m.key()
	if e := index.byKey[key]; e != nil {
		return e
	}

	e := &Entry{Reference: key.Reference, Target: key.target}
	index.all = append(index.all, e)
	index.byKey[key] = e
	index.byName[kindAndName(m)] = append(index.byName[kindAndName(m)], e)
	return e
}

// addDeparted adds an object of the base that its target lacks in the head. It has moved if exactly one
// new object can be its successor. Otherwise it gets an entry that only the base renders.
func (index *entryIndex) addDeparted(m DeliveredObject) {
	successors := lists.Filter(index.byName[kindAndName(m)], func(e *Entry) bool { return len(e.RenderedInBase) == 0 && isSuccessor(e.RenderedInHead[0], m) })
	switch {
	case len(successors) == 1:
		moved := *m.Object.Object
		moved.Namespace = successors[0].Namespace
		successors[0].RenderedInBase = []DeliveredObject{{&render.Object{Object: &moved, Opaque: m.Opaque}, m.Unit}}
	case !m.Unit.Undelivered:
		e := index.entryFor(m)
		e.RenderedInBase = append(e.RenderedInBase, m)
	}
}

func (index *entryIndex) addUndelivered(m DeliveredObject) {
	for _, e := range index.byName[kindAndName(m)] {
		if e.Namespace == m.Namespace {
			e.UndeliveredManifest = m.Object
		}
	}
}

func kindAndName(m DeliveredObject) model.Reference {
	return model.Reference{GroupKind: m.GroupKind(), Name: m.Name}
}

// isSuccessor reports whether an object that is new in its target is the base's object, moved. Targets
// are guessed from folders, so that is assumed unless the old folder has a Flux installation.
func isSuccessor(head, base DeliveredObject) bool {
	headUnit, baseUnit := head.Unit, base.Unit
	if baseUnit.Undelivered {
		// A file that a controller takes over may have been applied by hand, but a template cannot have been.
		isTemplate := baseUnit.Kind == string(discover.Chart) || len(base.Placeholders) > 0
		return !isTemplate && (head.Namespace == base.Namespace || !base.Find("metadata", "namespace").Exists())
	}
	if head.Namespace != base.Namespace {
		return false
	}
	if baseUnit.Definition == nil {
		return headUnit.Definition != nil || headUnit.Destination == baseUnit.Destination
	}
	return headUnit.Definition != nil && headUnit.Destination == baseUnit.Destination && !baseUnit.isBelowFlux()
}

// dropIrrelevantMembers removes copies of the object that come from plain files: those outside the
// user's selection if a selected unit has the object, and those of the head if a controller delivered
// the object in the base and none does now.
func (e *Entry) dropIrrelevantMembers() {
	selected := func(m DeliveredObject) bool { return m.Unit.Selected }
	isUnselectedPlain := func(m DeliveredObject) bool { return m.Unit.Definition == nil && !m.Unit.Selected }
	if slices.ContainsFunc(e.RenderedInBase, selected) {
		e.RenderedInBase, e.RenderedInHead = slices.DeleteFunc(e.RenderedInBase, isUnselectedPlain), slices.DeleteFunc(e.RenderedInHead, isUnselectedPlain)
	} else if slices.ContainsFunc(e.RenderedInHead, selected) {
		e.RenderedInHead = slices.DeleteFunc(e.RenderedInHead, isUnselectedPlain)
	}
	delivered := func(m DeliveredObject) bool { return m.Unit.Definition != nil }
	if slices.ContainsFunc(e.RenderedInBase, delivered) && len(e.RenderedInHead) > 0 && !slices.ContainsFunc(e.RenderedInHead, delivered) {
		e.UndeliveredManifest = e.RenderedInHead[0].Object
		e.RenderedInHead = nil
	}
}
