package model

import "slices"

// Mark appends what tells the manifest from others; the same for those that differ only
// in their names and some other values. What was found in one of them holds for the rest,
// see Twin. It is not ok for objects that are not written in one place.
func (o *Object) Mark(to []byte, without ...Value) (mark []byte, ok bool) {
	if !o.Present() || len(o.Duplicates)+len(o.Placeholders)+len(o.Sources) > 0 {
		return to, false
	}
	var places []int
	for _, v := range append(without, o.Get("metadata", "name"), o.Get("metadata", "namespace")) {
		if v.Present() && v.at > 0 {
			places = append(places, int(v.at))
		}
	}
	return o.tree.Mark(to, places...)
}

// Twin are two objects with the same mark.
type Twin struct{ From, To *Object }

// Position in the second object of what stands in the first one; not ok for others.
func (t Twin) Position(p Position) (_ Position, ok bool) {
	if t.From == nil || p.File != t.From.Origin.File {
		return p, false
	}
	first, last := t.From.tree.Position(0).Line, t.From.tree.Last().Line
	if p.Line < first || p.Line > last {
		return p, false
	}
	return t.To.Origin.At(p.Line-first+t.To.tree.Position(0).Line, p.Column), true
}

// Twins are the twins that findings speak about: a manifest and what it was.
type Twins []Twin

// Position is that of the first twin that has it.
func (t Twins) Position(p Position) Position {
	for _, twin := range t {
		if moved, ok := twin.Position(p); ok {
			return moved
		}
	}
	return p
}

// Finding says of the second objects what was said of the first ones. The reference is
// that of the first second one.
func (t Twins) Finding(f Finding, ref *ObjectRef) Finding {
	f.Object, f.Position = ref, t.Position(f.Position)
	f.Related = slices.Clone(f.Related)
	for i := range f.Related {
		f.Related[i].Position = t.Position(f.Related[i].Position)
	}
	if f.Fix != nil && len(f.Fix.Edits) > 0 {
		fix := *f.Fix
		fix.Edits = slices.Clone(fix.Edits)
		for i, e := range fix.Edits {
			at := t.Position(Position{File: e.File, Line: e.Line, Column: e.Column})
			fix.Edits[i].File, fix.Edits[i].Line, fix.Edits[i].EndLine = at.File, at.Line, e.EndLine+at.Line-e.Line
		}
		f.Fix = &fix
	}
	return f
}
