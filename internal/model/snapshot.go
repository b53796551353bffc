package model

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"
)

// Snapshot is an immutable set of Kubernetes objects, indexed by group, kind, namespace and name. It
// also records the kinds of which it is known to hold every object.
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

// Problem is a part of the input that could not be read: a file, or a kind in a cluster.
type Problem struct {
	Position
	// Kind is set if the cluster refused to list a kind, or does not serve it. Evidence is then the ID
	// of the NotEvaluated note that results.
	Kind     GroupKind
	Evidence string
	Message  string
	// How says what the user can do.
	How string
	// Idle is true for a file that is not applied to any cluster. Its problem matters only if the file
	// changes, or starts to be applied.
	Idle bool
	// Unrendered is true if the part may be valid, but needs more input, such as a remote chart or
	// values.
	Unrendered bool
}

// Repeat records two copies of one object in the input, and which of them the snapshot kept.
type Repeat struct {
	Kept, Dropped *Object
}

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

func resourceVersion(o *Object) uint64 {
	n, err := strconv.ParseUint(o.Get("metadata", "resourceVersion").Text(), 10, 64)
	if err != nil {
		return 0
	}
	return n
}

// MarkComplete records that the input has all objects of the kind in the namespace. The namespace ""
// means all namespaces.
func (b *Builder) MarkComplete(gk GroupKind, namespace string) {
	b.s.complete[completeKey{gk, namespace}] = true
}

// Count adds to the statistics.
func (b *Builder) Count(stats ReadStats) { b.s.stats.Add(stats) }

// Add adds the other counts to these.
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

	repeatByLaterCopy := map[*Object]*Repeat{}
	for gk, list := range b.s.byKind {
		b.s.byKind[gk] = sortAndDeduplicate(list, func(old, o *Object) *Object {
			r := &Repeat{Kept: old, Dropped: o}
			if resourceVersion(o) > resourceVersion(old) {
				r.Kept, r.Dropped = o, old
			}
			repeatByLaterCopy[o] = r
			return r.Kept
		})
	}

	// Repeats are listed in the order of the input.
	if len(repeatByLaterCopy) > 0 {
		for _, o := range b.added {
			if r := repeatByLaterCopy[o]; r != nil {
				b.s.repeats = append(b.s.repeats, *r)
			}
		}
	}
	return &b.s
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

// With returns a snapshot to which the objects are added. They replace objects of the same identity.
func (s *Snapshot) With(objects ...*Object) *Snapshot {
	out := *s
	out.byKind = maps.Clone(s.byKind)
	added := map[GroupKind][]*Object{}
	for _, o := range objects {
		added[o.GroupKind()] = append(added[o.GroupKind()], o)
	}
	for gk, list := range added {
		out.byKind[gk] = sortAndDeduplicate(slices.Concat(s.byKind[gk], list), func(_, o *Object) *Object { return o })
	}
	return &out
}

// Without returns a snapshot without the objects for which drop is true.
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

// MapObjects returns a snapshot in which every object is replaced by the result of convert, which must
// keep its kind, namespace and name.
func MapObjects(s *Snapshot, convert func(*Object) *Object) *Snapshot {
	replacements := map[*Object]*Object{}
	for _, o := range s.Every() {
		if converted := convert(o); converted != o {
			replacements[o] = converted
		}
	}
	if len(replacements) == 0 {
		return s
	}
	replace := func(o *Object) *Object { return cmp.Or(replacements[o], o) }

	out := *s
	out.byKind = make(map[GroupKind][]*Object, len(s.byKind))
	for _, o := range s.All() {
		out.byKind[o.GroupKind()] = append(out.byKind[o.GroupKind()], replace(o))
	}
	out.repeats = nil
	for _, r := range s.repeats {
		out.repeats = append(out.repeats, Repeat{Kept: replace(r.Kept), Dropped: replace(r.Dropped)})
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
	i, found := slices.BinarySearchFunc(list, name, func(o *Object, name string) int { return o.compareName(namespace, name) })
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

// Complete reports whether the snapshot is known to hold every object of the kind in the namespace, so
// that an absent object does not exist.
func (s *Snapshot) Complete(gk GroupKind, namespace string) bool {
	return s.complete[completeKey{gk, ""}] || s.complete[completeKey{gk, namespace}]
}

// Proves reports whether the snapshot is Complete for at least one kind.
func (s *Snapshot) Proves() bool { return len(s.complete) > 0 }

// Stats says how much was read.
func (s *Snapshot) Stats() ReadStats { return s.stats }

// Problems lists what could not be read, in input order.
func (s *Snapshot) Problems() []Problem { return s.problems }

// Repeats lists objects that were in the input more than once.
func (s *Snapshot) Repeats() []Repeat { return s.repeats }

// Every returns the objects of the given kinds, or of all kinds if none is given, followed by their
// dropped copies.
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
