package model

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"
)

// Snapshot is an immutable set of objects, indexed by group, kind, namespace
// and name, that also knows which kinds it holds completely.
type Snapshot struct {
	// byKind lists are sorted by namespace and name.
	byKind   map[GroupKind][]*Object
	complete map[completeKey]bool
	stats    ReadStats
	problems []Problem
	repeats  []Repeat
}

type completeKey struct {
	GroupKind
	namespace string
}

// ReadStats says how much was read.
type ReadStats struct {
	Files            int `json:"files"`
	Documents        int `json:"documents"`
	SkippedFiles     int `json:"skippedFiles"`
	SkippedDocuments int `json:"skippedDocuments"`
}

// Problem is a file, or a kind of a cluster, that could not be read although
// the rest was.
type Problem struct {
	Position
	// Kind is set when a live list was refused or missing; Evidence is then the
	// NotEvaluated id of what is not known without it.
	Kind     GroupKind
	Evidence string
	Message  string
	// How says what the user can do.
	How string
	// Idle is set for a file that reaches no cluster: it matters only when that, or the
	// file, has changed.
	Idle bool
	// Unrendered is set for a part that may be in order, but needs more than the input: a remote chart, or values.
	Unrendered bool
}

// Repeat tells that one object was in the input more than once.
type Repeat struct {
	Kept, Dropped *Object
}

// Builder collects objects for a snapshot. It is not safe for concurrent use:
// sources merge in order so that results never depend on timing.
type Builder struct {
	s     Snapshot
	added []*Object
}

// NewBuilder returns an empty builder.
func NewBuilder() *Builder {
	return &Builder{s: Snapshot{byKind: map[GroupKind][]*Object{}, complete: map[completeKey]bool{}}}
}

// Add puts an object in. Of two with the same identity the one with the newer
// resourceVersion is kept, the first one when that does not decide; Repeats
// tells about it.
func (b *Builder) Add(o *Object) { b.added = append(b.added, o) }

func resourceVersion(o *Object) uint64 {
	n, err := strconv.ParseUint(o.Get("metadata", "resourceVersion").Text(), 10, 64)
	if err != nil {
		return 0
	}
	return n
}

// MarkComplete says that all objects of the kind in the namespace are there;
// namespace "" stands for every namespace.
func (b *Builder) MarkComplete(gk GroupKind, namespace string) {
	b.s.complete[completeKey{gk, namespace}] = true
}

// Count adds to the statistics.
func (b *Builder) Count(stats ReadStats) { b.s.stats.Add(stats) }

// Add sums up.
func (s *ReadStats) Add(more ReadStats) {
	s.Files += more.Files
	s.Documents += more.Documents
	s.SkippedFiles += more.SkippedFiles
	s.SkippedDocuments += more.SkippedDocuments
}

// Problem records something that could not be read.
func (b *Builder) Problem(p Problem) { b.s.problems = append(b.s.problems, p) }

// Snapshot finishes the builder, which must not be used afterwards.
func (b *Builder) Snapshot() *Snapshot {
	for _, o := range b.added {
		b.s.byKind[o.GroupKind()] = append(b.s.byKind[o.GroupKind()], o)
	}
	second := map[*Object]*Repeat{}
	for gk, list := range b.s.byKind {
		b.s.byKind[gk] = distinct(list, func(old, o *Object) *Object {
			r := &Repeat{Kept: old, Dropped: o}
			if resourceVersion(o) > resourceVersion(old) {
				r.Kept, r.Dropped = o, old
			}
			second[o] = r
			return r.Kept
		})
	}
	if len(second) > 0 {
		for _, o := range b.added {
			if r := second[o]; r != nil {
				b.s.repeats = append(b.s.repeats, *r)
			}
		}
	}
	return &b.s
}

// distinct sorts objects of a kind by namespace and name. One of two with the same
// identity is left, as chosen; the second one was added later.
func distinct(list []*Object, choose func(first, second *Object) *Object) []*Object {
	slices.SortStableFunc(list, func(x, y *Object) int { return x.named(y.Namespace, y.Name) })
	out := list[:0]
	for _, o := range list {
		if n := len(out); n > 0 && out[n-1].named(o.Namespace, o.Name) == 0 {
			out[n-1] = choose(out[n-1], o)
			continue
		}
		out = append(out, o)
	}
	clear(list[len(out):])
	return out
}

// named compares the object with a name in the order of lists.
func (o *Object) named(namespace, name string) int {
	if c := strings.Compare(o.Namespace, namespace); c != 0 {
		return c
	}
	return strings.Compare(o.Name, name)
}

// With returns a snapshot in which the objects stand for those of the same
// identity, for example Secrets with content for the same ones without.
func (s *Snapshot) With(objects ...*Object) *Snapshot {
	out := *s
	out.byKind = maps.Clone(s.byKind)
	fresh := map[GroupKind][]*Object{}
	for _, o := range objects {
		fresh[o.GroupKind()] = append(fresh[o.GroupKind()], o)
	}
	for gk, list := range fresh {
		out.byKind[gk] = distinct(slices.Concat(s.byKind[gk], list), func(_, o *Object) *Object { return o })
	}
	return &out
}

// Without returns a snapshot that lacks some objects.
func (s *Snapshot) Without(drop func(*Object) bool) *Snapshot {
	out := *s
	out.byKind = map[GroupKind][]*Object{}
	for gk, list := range s.byKind {
		if list = slices.DeleteFunc(slices.Clone(list), drop); len(list) > 0 {
			out.byKind[gk] = list
		}
	}
	return &out
}

// List returns the objects of a kind in a namespace ("" for all), sorted by
// namespace and name. The slice must not be changed.
func (s *Snapshot) List(gk GroupKind, namespace string) []*Object {
	all := s.byKind[gk]
	if namespace == "" {
		return all
	}
	from, _ := slices.BinarySearchFunc(all, namespace, func(o *Object, ns string) int { return cmp.Compare(o.Namespace, ns) })
	to := from
	for to < len(all) && all[to].Namespace == namespace {
		to++
	}
	return all[from:to]
}

// Get finds one object.
func (s *Snapshot) Get(gk GroupKind, namespace, name string) (*Object, bool) {
	list := s.byKind[gk]
	i, found := slices.BinarySearchFunc(list, name, func(o *Object, name string) int { return o.named(namespace, name) })
	if !found {
		return nil, false
	}
	return list[i], true
}

// Kinds lists the kinds that have objects, sorted.
func (s *Snapshot) Kinds() []GroupKind {
	out := make([]GroupKind, 0, len(s.byKind))
	for gk := range s.byKind {
		out = append(out, gk)
	}
	slices.SortFunc(out, func(a, b GroupKind) int {
		return cmp.Or(cmp.Compare(a.Group, b.Group), cmp.Compare(a.Kind, b.Kind))
	})
	return out
}

// All returns every object, sorted by kind, namespace and name.
func (s *Snapshot) All() []*Object {
	var out []*Object
	for _, gk := range s.Kinds() {
		out = append(out, s.byKind[gk]...)
	}
	return out
}

// Complete reports whether the input proves that it holds every object of the
// kind in the namespace, so that an absent one does not exist.
func (s *Snapshot) Complete(gk GroupKind, namespace string) bool {
	return s.complete[completeKey{gk, ""}] || s.complete[completeKey{gk, namespace}]
}

// Proves reports whether the input is known to hold all objects of some kind.
func (s *Snapshot) Proves() bool { return len(s.complete) > 0 }

// Stats says how much was read.
func (s *Snapshot) Stats() ReadStats { return s.stats }

// Problems lists what could not be read, in input order.
func (s *Snapshot) Problems() []Problem { return s.problems }

// Repeats lists objects that were in the input more than once.
func (s *Snapshot) Repeats() []Repeat { return s.repeats }

// Every lists the objects of some kinds, or of all, and then the copies of them that were
// in the input, too.
func (s *Snapshot) Every(kinds ...GroupKind) []*Object {
	var out []*Object
	for _, gk := range kinds {
		out = append(out, s.byKind[gk]...)
	}
	if len(kinds) == 0 {
		out = s.All()
	}
	for _, r := range s.repeats {
		if len(kinds) == 0 || slices.Contains(kinds, r.Dropped.GroupKind()) {
			out = append(out, r.Dropped)
		}
	}
	return out
}

// Objects counts the objects.
func (s *Snapshot) Objects() int {
	n := 0
	for _, list := range s.byKind {
		n += len(list)
	}
	return n
}
