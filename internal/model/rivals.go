package model

import (
	"maps"
	"slices"
	"strings"
)

// Rivals finds the objects of a change of which it cannot be told what counts, since one
// side holds them several times with other content, as the folders of two management
// clusters do. Those that both sides hold in the same way are left out: the change concerns
// none of them. The values are the copies in the new side that differ from the first one,
// those that the base lacks first; there are none where only the base has such.
func Rivals(changed, base *Snapshot, same func(a, b *Object) bool) map[*Object][]*Object {
	is, was := changed.Copies(), base.Copies()
	out := map[*Object][]*Object{}
	for key, list := range was {
		// Of two states of one object that a dump holds the newer one counts.
		if o, there := changed.Get(key.GroupKind, key.Namespace, key.Name); there && len(is[key]) == 0 && resourceVersion(list[0]) == 0 {
			is[key] = []*Object{o}
		}
	}
	others := func(list []*Object) []*Object {
		return slices.DeleteFunc(slices.Clone(list), func(o *Object) bool { return same(list[0], o) })
	}
	for key, list := range is {
		now, before := others(list), others(was[key])
		if len(now)+len(before) == 0 || slices.EqualFunc(was[key], list, same) {
			continue
		}
		had := func(o *Object) int {
			return slices.IndexFunc(was[key], func(old *Object) bool { return same(old, o) })
		}
		slices.SortStableFunc(now, func(a, b *Object) int { return min(had(a), 0) - min(had(b), 0) })
		out[list[0]] = now
	}
	return out
}

// Copies are the objects that a snapshot was given more than once, the one that it keeps
// first.
func (s *Snapshot) Copies() map[Reference][]*Object {
	out := map[Reference][]*Object{}
	if s == nil {
		return out
	}
	for _, r := range s.repeats {
		id := r.Kept.Reference()
		if o, there := s.Get(id.GroupKind, id.Namespace, id.Name); there && len(out[id]) == 0 {
			out[id] = []*Object{o}
		}
		if len(out[id]) > 0 {
			out[id] = append(out[id], r.Dropped)
		}
	}
	return out
}

// Choose returns a snapshot in which some objects count, and no other copies of them. Of
// several with one name the first one does.
func (s *Snapshot) Choose(objects ...*Object) *Snapshot {
	first, repeats := map[Reference]*Object{}, []Repeat(nil)
	for _, o := range objects {
		if kept := first[o.Reference()]; kept != nil {
			repeats = append(repeats, Repeat{kept, o})
		} else {
			first[o.Reference()] = o
		}
	}
	out := s.With(slices.Collect(maps.Values(first))...)
	out.repeats = append(slices.DeleteFunc(slices.Clone(out.repeats), func(r Repeat) bool { return first[r.Kept.Reference()] != nil }), repeats...)
	return out
}

// Apart says how to get an answer about an object that has others of its name.
func Apart(o *Object, others []*Object) string {
	for _, other := range others {
		if one, another, ok := Environments(o, other); ok {
			return "these look like two environments: check them one at a time, with -f " + one + " and with -f " + another
		}
	}
	if len(others) == 0 {
		return "check one folder at a time"
	}
	return "keep one of them"
}

// Environments are the folders in which two objects of one name stand, as the manifests of
// several management clusters do, or those of what brings them there; ok is false when it is
// one folder.
func Environments(a, b *Object) (one, other string, ok bool) {
	x, y := located(a), located(b)
	if a.Origin.By != "" && b.Origin.By != "" && a.Origin.By != b.Origin.By {
		x, y = strings.Split(a.Origin.By+"/", "/"), strings.Split(b.Origin.By+"/", "/")
	}
	for i := range min(len(x), len(y)) - 1 {
		if x[i] != y[i] {
			return strings.Join(x[:i+1], "/"), strings.Join(y[:i+1], "/"), true
		}
	}
	return "", "", false
}

// located is the path of an object's file. What is rendered has only a folder.
func located(o *Object) []string {
	name := o.Origin.File
	if len(o.Sources) > 0 {
		name += "/"
	}
	return strings.Split(name, "/")
}
