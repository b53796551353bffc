package model

import (
	"cmp"
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/access"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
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
	// Refusal is the request that RBAC refused. It is zero for any other problem.
	Refusal access.Refusal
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

// Add adds the other counts to these.
func (s *ReadStats) Add(more ReadStats) {
	s.Files += more.Files
	s.Documents += more.Documents
	s.SkippedFiles += more.SkippedFiles
	s.SkippedDocuments += more.SkippedDocuments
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

// ListUnambiguous returns the objects of a kind, except those with a duplicate YAML key, whose meaning is
// uncertain. The snapshot may be nil.
func (s *Snapshot) ListUnambiguous(gk GroupKind) []*Object {
	if s == nil {
		return nil
	}
	return lists.Filter(s.byKind[gk], func(o *Object) bool { return len(o.Duplicates) == 0 })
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

// Find returns the object that a reference names, or nil. The snapshot may be nil.
func (s *Snapshot) Find(ref Reference) *Object {
	if s == nil {
		return nil
	}
	o, _ := s.Get(ref.GroupKind, ref.Namespace, ref.Name)
	return o
}

// FindIn takes an object from the first snapshot that has it. A snapshot may be nil.
func FindIn(ref Reference, snapshots ...*Snapshot) *Object {
	for _, s := range snapshots {
		if o := s.Find(ref); o != nil {
			return o
		}
	}
	return nil
}

// Kinds lists the kinds that have objects, sorted.
func (s *Snapshot) Kinds() []GroupKind {
	return slices.SortedFunc(maps.Keys(s.byKind), func(a, b GroupKind) int {
		return cmp.Or(cmp.Compare(a.Group, b.Group), cmp.Compare(a.Kind, b.Kind))
	})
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

// Proves reports whether the snapshot can prove that some object does not exist, because it is Complete
// for at least one kind.
func (s *Snapshot) Proves() bool { return len(s.complete) > 0 }

// Stats says how much was read.
func (s *Snapshot) Stats() ReadStats { return s.stats }

// Problems lists what could not be read, in input order.
func (s *Snapshot) Problems() []Problem { return s.problems }

// Repeats lists objects that were in the input more than once.
func (s *Snapshot) Repeats() []Repeat { return s.repeats }

// Every is like All, but adds the duplicate definitions that the snapshot dropped (see Repeat). If kinds
// are given, it returns only objects of those kinds.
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
