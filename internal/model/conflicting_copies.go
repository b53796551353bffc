package model

import (
	"maps"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
)

// ConflictingCopies finds the objects that a change or its base defines several times with different
// content, as the folders of two management clusters do. A snapshot keeps only one copy of an object, so
// comparing the two snapshots could miss an edit of another copy.
//
// Each key of the result is the copy that the changed snapshot kept. Its value lists the other copies
// that differ from it, edited ones first. With a digit for the content of each copy:
//
//	base     changed  result
//	1, 2     1, 2     no entry, because nothing was edited
//	1, 2, 2  1, 2, 3  1: [3, 2]
//	1, 2     1        1: [], because only the base has a conflict
func ConflictingCopies(changed, base *Snapshot, same func(a, b *Object) bool) map[*Object][]*Object {
	oldCopiesByObject := base.Copies()
	conflicts := map[*Object][]*Object{}
	for ref, newCopies := range copiesAfterChange(changed, oldCopiesByObject) {
		oldCopies := oldCopiesByObject[ref]
		differing := differingFromFirst(newCopies, same)
		hasConflict := len(differing) > 0 || len(differingFromFirst(oldCopies, same)) > 0
		if hasConflict && !slices.EqualFunc(oldCopies, newCopies, same) {
			sortEditedFirst(differing, oldCopies, same)
			conflicts[newCopies[0]] = differing
		}
	}
	return conflicts
}

// copiesAfterChange is changed.Copies, plus the objects that had several copies and have one left.
func copiesAfterChange(changed *Snapshot, oldCopiesByObject map[Reference][]*Object) map[Reference][]*Object {
	copies := changed.Copies()
	for ref, oldCopies := range oldCopiesByObject {
		remaining, exists := changed.Get(ref.GroupKind, ref.Namespace, ref.Name)
		hasOneCopyLeft := exists && len(copies[ref]) == 0
		// Copies with a resourceVersion are successive states of one live object, and do not conflict.
		if hasOneCopyLeft && resourceVersion(oldCopies[0]) == 0 {
			copies[ref] = []*Object{remaining}
		}
	}
	return copies
}

func differingFromFirst(copies []*Object, same func(a, b *Object) bool) []*Object {
	return slices.DeleteFunc(slices.Clone(copies), func(o *Object) bool { return same(copies[0], o) })
}

// sortEditedFirst moves the copies that equal none of the old ones to the front.
func sortEditedFirst(copies, oldCopies []*Object, same func(a, b *Object) bool) {
	const edited, unchanged = 0, 1
	rank := func(o *Object) int {
		if slices.ContainsFunc(oldCopies, func(old *Object) bool { return same(old, o) }) {
			return unchanged
		}
		return edited
	}
	slices.SortStableFunc(copies, func(a, b *Object) int { return rank(a) - rank(b) })
}

// Copies returns all copies of each object that the input defines more than once. The first copy is the
// one that the snapshot kept.
func (s *Snapshot) Copies() map[Reference][]*Object {
	out := map[Reference][]*Object{}
	if s == nil {
		return out
	}
	for _, r := range s.repeats {
		id := r.Kept.Reference()
		kept, exists := s.Get(id.GroupKind, id.Namespace, id.Name)
		if !exists {
			continue // Snapshot.Without has removed the object.
		}
		if len(out[id]) == 0 {
			out[id] = []*Object{kept}
		}
		out[id] = append(out[id], r.Dropped)
	}
	return out
}

// Choose returns a snapshot in which the given objects replace all other copies of themselves. If
// several of them have the same name, the first is kept and the others are recorded as repeats.
func (s *Snapshot) Choose(objects ...*Object) *Snapshot {
	first := map[Reference]*Object{}
	var repeats []Repeat
	for _, o := range objects {
		if kept := first[o.Reference()]; kept != nil {
			repeats = append(repeats, Repeat{Kept: kept, Dropped: o})
		} else {
			first[o.Reference()] = o
		}
	}

	out := s.With(slices.Collect(maps.Values(first))...)
	isReplaced := func(r Repeat) bool { return first[r.Kept.Reference()] != nil }
	out.repeats = slices.DeleteFunc(slices.Clone(out.repeats), isReplaced)
	out.repeats = append(out.repeats, repeats...)
	return out
}

// ConflictAdvice tells the user how to check an object that has conflicting copies.
func ConflictAdvice(o *Object, others []*Object) string {
	if len(others) == 0 {
		return "check one folder at a time"
	}
	for _, other := range others {
		if advice := adviceForTwoUnits(o, other); advice != "" {
			return advice
		}
		if one, another, ok := DivergingFolders(o, other); ok {
			return "the definitions seem to belong to two environments; " + checkSeparately(one, another)
		}
	}
	return "keep only one of the definitions"
}

// adviceForTwoUnits is for copies that different Flux or Argo CD objects apply to the same destination, as after a
// cluster's values file was copied. Checking them separately would hide that conflict. It returns "" for other copies.
func adviceForTwoUnits(a, b *Object) string {
	if a.Origin.Unit == "" || b.Origin.Unit == "" || a.Origin.Unit == b.Origin.Unit {
		return ""
	}
	advice := "let only one of " + unitTitle(a.Origin.Unit) + " and " + unitTitle(b.Origin.Unit) + " apply it, or give their objects different names"
	if one, another, ok := DivergingFolders(a, b); ok && a.Origin.By != b.Origin.By {
		advice += "; only if they run in different management clusters, " + checkSeparately(one, another)
	}
	return advice
}

func checkSeparately(one, another string) string {
	return "check one environment at a time, " + shell.Command("with -f %s and with -f %s", one, another)
}

// unitTitle turns the Origin.Unit "Kustomization/flux-system/shop" into "Kustomization flux-system/shop".
func unitTitle(key string) string {
	kind, name, _ := strings.Cut(key, "/")
	return kind + " " + strings.TrimPrefix(name, "/")
}

// DivergingFolders returns the first folders in which the paths of two objects differ, such as
// "envs/dev" and "envs/prod". ok is false if one object is in or below the folder of the other.
func DivergingFolders(a, b *Object) (one, other string, ok bool) {
	x, y := folderSegments(a), folderSegments(b)

	// Two clusters may share a manifest. Then only the paths from which they apply it differ.
	appliedFromA, appliedFromB := a.Origin.By, b.Origin.By
	if appliedFromA != "" && appliedFromB != "" && appliedFromA != appliedFromB {
		x, y = strings.Split(appliedFromA, "/"), strings.Split(appliedFromB, "/")
	}

	for i := range min(len(x), len(y)) {
		if x[i] != y[i] {
			return strings.Join(x[:i+1], "/"), strings.Join(y[:i+1], "/"), true
		}
	}
	return "", "", false
}

// folderSegments splits the path of the folder that an object was read from.
func folderSegments(o *Object) []string {
	segments := strings.Split(o.Origin.File, "/")
	if len(o.Sources) > 0 { // It was rendered from other files.
		return segments // Its origin is taken for a folder, such as that of a kustomization.
	}
	return segments[:len(segments)-1]
}
