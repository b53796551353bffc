package model

import (
	"slices"
	"strconv"
	"strings"
)

// Builder collects objects for a snapshot. It is not safe for concurrent use: readers add their objects
// in order, so that results never depend on timing.
type Builder struct {
	s     Snapshot
	added []*Object
}

// NewBuilder returns an empty builder.
func NewBuilder() *Builder {
	return &Builder{s: Snapshot{byKind: map[GroupKind][]*Object{}, complete: map[completeKey]bool{}}}
}

// Add adds an object. Of two copies of one object, the snapshot keeps the one with the newer
// resourceVersion, or else the first, and records a Repeat.
func (b *Builder) Add(o *Object) { b.added = append(b.added, o) }

// MarkComplete records that the input has all objects of the kind in the namespace. The namespace ""
// means all namespaces.
func (b *Builder) MarkComplete(gk GroupKind, namespace string) {
	b.s.complete[completeKey{gk, namespace}] = true
}

// Count adds to the statistics.
func (b *Builder) Count(stats ReadStats) { b.s.stats.Add(stats) }

// Problem records something that could not be read.
func (b *Builder) Problem(p Problem) { b.s.problems = append(b.s.problems, p) }

// Snapshot finishes the builder, which must not be used afterwards.
func (b *Builder) Snapshot() *Snapshot {
	for _, o := range b.added {
		b.s.byKind[o.GroupKind()] = append(b.s.byKind[o.GroupKind()], o)
	}

	repeatByLaterCopy := map[*Object]Repeat{}
	for gk, list := range b.s.byKind {
		b.s.byKind[gk] = sortAndDeduplicate(list, func(earlier, later *Object) *Object {
			repeat := chooseCopy(earlier, later)
			repeatByLaterCopy[later] = repeat
			return repeat.Kept
		})
	}

	// The kinds were visited in random order, so list the repeats in the order of the input.
	if len(repeatByLaterCopy) > 0 {
		for _, o := range b.added {
			if repeat, found := repeatByLaterCopy[o]; found {
				b.s.repeats = append(b.s.repeats, repeat)
			}
		}
	}
	return &b.s
}

// chooseCopy keeps the earlier of two copies, unless the later one is a newer state of a live object.
func chooseCopy(earlier, later *Object) Repeat {
	if resourceVersion(later) > resourceVersion(earlier) {
		return Repeat{Kept: later, Dropped: earlier}
	}
	return Repeat{Kept: earlier, Dropped: later}
}

func resourceVersion(o *Object) uint64 {
	n, err := strconv.ParseUint(o.Get("metadata", "resourceVersion").Text(), 10, 64)
	if err != nil {
		return 0
	}
	return n
}

// sortAndDeduplicate sorts objects of one kind by namespace and name, in place. Of two with the same
// name, it keeps the one that choose returns.
func sortAndDeduplicate(list []*Object, choose func(earlier, later *Object) *Object) []*Object {
	slices.SortStableFunc(list, func(x, y *Object) int { return x.compareName(y.Namespace, y.Name) })
	out := list[:0]
	for _, o := range list {
		if n := len(out); n > 0 && out[n-1].compareName(o.Namespace, o.Name) == 0 {
			out[n-1] = choose(out[n-1], o)
			continue
		}
		out = append(out, o)
	}
	clear(list[len(out):])
	return out
}

func (o *Object) compareName(namespace, name string) int {
	if c := strings.Compare(o.Namespace, namespace); c != 0 {
		return c
	}
	return strings.Compare(o.Name, name)
}
