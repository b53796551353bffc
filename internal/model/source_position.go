package model

import (
	"slices"
	"strconv"
	"strings"

	"github.com/go-openapi/jsonpointer"
)

// Source is a document from which kustomize built an object: the original manifest, a strategic merge
// patch, or the list of operations of a JSON patch. Findings about the built object point at the source
// that set the field.
type Source struct {
	File string
	Value
}

func (s Source) position(v Value) Position {
	return Position{File: s.File, Line: v.Line(), Column: v.Column()}
}

// mayApplyTo reports whether the document may have contributed to the object. A part of the name is
// enough, because kustomize can add a prefix or suffix. A JSON patch names no object.
func (s Source) mayApplyTo(o *Object) bool {
	if s.IsList() {
		return true
	}
	name := s.Get("metadata", "name").Text()
	return s.Get("kind").Text() == o.Kind && GroupOf(s.Get("apiVersion").Text()) == o.Group() && name != "" && strings.Contains(o.Name, name)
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

func (s Source) name() string { return s.Get("metadata", "name").Text() }

// withoutSimilarlyNamed drops the documents of other objects whose name is a part of this object's
// name, as "shop" is of "shop-cache". The document with the most matching values gives the original
// name. A document with another name stays if it has fewer values and all of them match, since it may
// be a patch.
func withoutSimilarlyNamed(o *Object, sources []Source) []Source {
	named := slices.DeleteFunc(slices.Clone(sources), Source.IsList)
	if !slices.ContainsFunc(named, func(s Source) bool { return s.name() != named[0].name() }) {
		return sources
	}

	originalName := ""
	mostMatches := -1
	for _, s := range named {
		same, _ := s.countMatchingValues(o)
		if same > mostMatches || (same == mostMatches && len(s.name()) > len(originalName)) {
			originalName = s.name()
			mostMatches = same
		}
	}

	return slices.DeleteFunc(sources, func(s Source) bool {
		if s.IsList() || s.name() == originalName {
			return false
		}
		same, different := s.countMatchingValues(o)
		return different > 0 || same == mostMatches
	})
}

// countMatchingValues counts the document's scalars outside metadata that the object has too, and those
// that it does not have.
func (s Source) countMatchingValues(o *Object) (same, different int) {
	for key, field := range s.Fields() {
		if key != "metadata" {
			a, b := countMatchingScalars(field, o.Find(key))
			same, different = same+a, different+b
		}
	}
	return same, different
}

func countMatchingScalars(source, built Value) (same, different int) {
	switch {
	case source.IsScalar() && source.Text() == built.Text():
		return 1, 0
	case source.IsScalar():
		return 0, 1
	}
	for key, field := range source.Fields() {
		a, b := countMatchingScalars(field, built.Find(key))
		same, different = same+a, different+b
	}
	items := built.Items()
	for i, item := range source.Items() {
		if i < len(items) {
			a, b := countMatchingScalars(item, items[i])
			same, different = same+a, different+b
		}
	}
	return same, different
}

// positionInSources returns where a value of a built object was written. It prefers the last source
// with the same value in that field, then the last source that sets the field at all. The object itself
// and its name are located in the original manifest, not in a patch.
func (o *Object) positionInSources(v Value) Position {
	path := v.Path()
	var lastSetAt Position
	for _, s := range o.Sources {
		at := s.valueAt(o.Value, path)
		switch {
		case !at.Present() || path == "" || strings.HasPrefix(path, "metadata.name"):
			continue
		case at.Text() == v.Text():
			return s.position(at)
		case lastSetAt == Position{}:
			lastSetAt = s.position(at)
		}
	}
	if lastSetAt.File != "" {
		return lastSetAt
	}

	for _, s := range slices.Backward(o.Sources) {
		if !s.IsList() {
			at := correspondingValue(o.Value, s.Value, path)
			if !at.Present() {
				at = s.Value
			}
			return s.position(at)
		}
	}
	return Position{File: o.Origin.File}
}

// valueAt returns the value that the document sets at a path of the built object.
func (s Source) valueAt(object Value, path string) Value {
	if !s.IsList() {
		return correspondingValue(object, s.Value, path)
	}
	for _, op := range slices.Backward(s.Items()) {
		target := patchTarget(object, op).Path()
		if rest, ok := strings.CutPrefix(path, target); ok && target != "" && (rest == "" || strings.ContainsAny(rest[:1], ".[")) {
			return op.Get("value").Follow(rest)
		}
	}
	return Value{}
}

// patchTarget returns the value in the object that a JSON patch operation wrote. Later operations can
// move list items, so an added item is found by its content.
func patchTarget(object, op Value) Value {
	pointer := op.Get("path").Text()
	if end := strings.LastIndexByte(pointer, '/'); end > 0 && op.Get("op").Text() == "add" {
		for _, item := range slices.Backward(followJSONPointer(object, pointer[:end]).Items()) {
			if same, different := countMatchingScalars(op.Get("value"), item); same > 0 && different == 0 {
				return item
			}
		}
	}
	return followJSONPointer(object, pointer)
}

// followJSONPointer returns the value at the pointer. "-" means the last item of a list.
func followJSONPointer(v Value, pointer string) Value {
	for key := range strings.SplitSeq(strings.TrimPrefix(pointer, "/"), "/") {
		items := v.Items()
		i, err := strconv.Atoi(key)
		switch {
		case !v.IsList():
			v = v.Get(jsonpointer.Unescape(key))
		case key == "-" && len(items) > 0:
			v = items[len(items)-1]
		case err == nil && 0 <= i && i < len(items):
			v = items[i]
		default:
			return Value{}
		}
	}
	return v
}

// correspondingValue returns the value in source that corresponds to a path in object. List items that
// have a name are matched by that name instead of their index.
func correspondingValue(object, source Value, path string) Value {
	for path != "" {
		next, rest, ok := object.followFirstSegment(path)
		if !ok {
			return Value{}
		}
		other, _, _ := source.followFirstSegment(path)
		if name := next.Get("name").Text(); object.IsList() && name != "" {
			other = Value{}
			for _, item := range source.Items() {
				if item.Get("name").Text() == name {
					other = item
				}
			}
		}
		object = next
		source = other
		path = rest
	}
	return source
}
