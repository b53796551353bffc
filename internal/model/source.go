package model

import (
	"slices"
	"strings"
)

// Source is a document from which kustomize built an object: the original manifest, a strategic merge
// patch, or the list of operations of a JSON patch. Findings about the built object point at the source
// that set the field.
type Source struct {
	File string
	Value
}

// isJSONPatch reports whether the document is a list of operations. Such a patch names no object.
func (s Source) isJSONPatch() bool { return s.IsList() }

func (s Source) name() string { return s.Get("metadata", "name").Text() }

func (s Source) position(v Value) Position {
	return Position{File: s.File, Line: v.Line(), Column: v.Column()}
}

// SourcesOf returns the documents that may have contributed to the object. It takes them in the order
// in which they were applied, and returns them in reverse.
func SourcesOf(o *Object, all []Source) []Source {
	var out []Source
	for _, s := range slices.Backward(all) {
		if s.mayApplyTo(o) {
			out = append(out, s)
		}
	}
	return withoutSimilarlyNamed(o, out)
}

// mayApplyTo reports whether the document may have contributed to the object. A part of the name is
// enough, because kustomize can add a prefix or suffix.
func (s Source) mayApplyTo(o *Object) bool {
	if s.isJSONPatch() {
		return true
	}
	sameKind := s.Get("kind").Text() == o.Kind && GroupOf(s.Get("apiVersion").Text()) == o.Group()
	return sameKind && s.name() != "" && strings.Contains(o.Name, s.name())
}

// withoutSimilarlyNamed drops the documents that belong to other objects. By its name, the built object
// prod-shop-cache may come from a manifest shop or from a manifest shop-cache, so their content decides.
func withoutSimilarlyNamed(o *Object, sources []Source) []Source {
	named := slices.DeleteFunc(slices.Clone(sources), Source.isJSONPatch)
	if !slices.ContainsFunc(named, func(s Source) bool { return s.name() != named[0].name() }) {
		return sources
	}

	originalName, equalInOriginal := mostSimilarSource(o, named)
	return slices.DeleteFunc(sources, func(s Source) bool {
		if s.isJSONPatch() || s.name() == originalName {
			return false
		}
		// A patch may use a name that already has a prefix. It sets fewer values than the manifest,
		// and the built object has them all.
		scalars := s.compareWith(o)
		looksLikePatch := scalars.different == 0 && scalars.equal < equalInOriginal
		return !looksLikePatch
	})
}

// mostSimilarSource returns the name in the document that shares the most scalars with the object, and
// their number. The longer name wins a tie.
func mostSimilarSource(o *Object, sources []Source) (name string, mostEqual int) {
	mostEqual = -1
	for _, s := range sources {
		equal := s.compareWith(o).equal
		if equal > mostEqual || (equal == mostEqual && len(s.name()) > len(name)) {
			name, mostEqual = s.name(), equal
		}
	}
	return name, mostEqual
}

// scalarCounts says how many scalars of a source are equal or different in the built object.
type scalarCounts struct{ equal, different int }

func (c *scalarCounts) add(more scalarCounts) {
	c.equal += more.equal
	c.different += more.different
}

// compareWith ignores the metadata, which kustomize rewrites.
func (s Source) compareWith(o *Object) scalarCounts {
	var counts scalarCounts
	for key, field := range s.Fields() {
		if key != "metadata" {
			counts.add(compareScalars(field, o.Find(key)))
		}
	}
	return counts
}

func compareScalars(source, built Value) scalarCounts {
	switch {
	case source.IsScalar() && source.Text() == built.Text():
		return scalarCounts{equal: 1}
	case source.IsScalar():
		return scalarCounts{different: 1}
	}

	var counts scalarCounts
	for key, field := range source.Fields() {
		counts.add(compareScalars(field, built.Find(key)))
	}
	builtItems := built.Items()
	for i, item := range source.Items() {
		if i < len(builtItems) {
			counts.add(compareScalars(item, builtItems[i]))
		}
	}
	return counts
}
