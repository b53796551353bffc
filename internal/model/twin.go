package model

import "slices"

// A fleet has many Clusters that come from one template, and differ only in their names. Rules run on one
// of them. The others get copies of its findings, with the positions moved to their own files.

// Mark appends a fingerprint of the manifest to the buffer. Manifests with the same fingerprint have the
// same text and layout, except for the name, the namespace and the values in without.
//
// ok is false if the findings of the object cannot be copied, because they depend on more than its text:
// on duplicate keys, variables, or the files from which kustomize built it.
func (o *Object) Mark(to []byte, without ...Value) (mark []byte, ok bool) {
	if !o.Present() || len(o.Duplicates) > 0 || len(o.Placeholders) > 0 || len(o.Sources) > 0 {
		return to, false
	}
	var ignoredNodes []int
	for _, v := range append(without, o.Get("metadata", "name"), o.Get("metadata", "namespace")) {
		if v.Present() && v.node != rootNode {
			ignoredNodes = append(ignoredNodes, int(v.node))
		}
	}
	return o.tree.Mark(to, ignoredNodes...)
}

// Twin is a pair of objects with the same Mark, and thus the same layout. Findings are copied from From
// to To.
type Twin struct{ From, To *Object }

// Position translates a position in From to the same place in To. ok is false for a position outside
// From.
func (t Twin) Position(p Position) (_ Position, ok bool) {
	if t.From == nil || p.File != t.From.Origin.File {
		return p, false
	}
	first, last := t.From.tree.Position(rootNode).Line, t.From.tree.Last().Line
	if p.Line < first || p.Line > last {
		return p, false
	}
	linesBelowStart := p.Line - first
	return t.To.Origin.At(t.To.tree.Position(rootNode).Line+linesBelowStart, p.Column), true
}

// Twins are the pairs that a copied finding may point into: the two manifests after the change, and the
// two before it.
type Twins []Twin

// Position translates a position with the first pair that contains it, or returns it unchanged.
func (t Twins) Position(p Position) Position {
	for _, twin := range t {
		if moved, ok := twin.Position(p); ok {
			return moved
		}
	}
	return p
}

// Finding returns a copy of a finding about the From objects, with its positions moved to the To
// objects and ref as its object.
func (t Twins) Finding(f Finding, ref *ObjectRef) Finding {
	f.Object = ref
	f.Position = t.Position(f.Position)

	f.Related = slices.Clone(f.Related)
	for i := range f.Related {
		f.Related[i].Position = t.Position(f.Related[i].Position)
	}

	if f.Fix != nil && len(f.Fix.Edits) > 0 {
		fix := *f.Fix
		fix.Edits = slices.Clone(fix.Edits)
		for i, e := range fix.Edits {
			at := t.Position(Position{File: e.File, Line: e.Line, Column: e.Column})
			fix.Edits[i].File = at.File
			fix.Edits[i].Line = at.Line
			fix.Edits[i].EndLine = e.EndLine + at.Line - e.Line
		}
		f.Fix = &fix
	}
	return f
}
