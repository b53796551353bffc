package model

import (
	"slices"
	"strconv"
	"strings"
)

// Source is a document that a rendered object was made of: the object as it stood
// before, a patch in its form, or the list of a JSON patch.
type Source struct {
	File string
	Value
}

// position of a place of the document.
func (s Source) position(v Value) Position {
	return Position{File: s.File, Line: v.Line(), Column: v.Column()}
}

// of reports whether the document can be about an object. Names may have got a
// prefix or suffix since.
func (s Source) of(o *Object) bool {
	if s.IsList() {
		return true
	}
	name := s.Get("metadata", "name").Text()
	return s.Get("kind").Text() == o.Kind && GroupOf(s.Get("apiVersion").Text()) == o.Group() && name != "" && strings.Contains(o.Name, name)
}

// SourcesOf keeps of the documents, in the order of their use, those that the object
// can have been made of. The last one comes first.
func SourcesOf(o *Object, all []Source) []Source {
	var out []Source
	for _, s := range slices.Backward(all) {
		if s.of(o) {
			out = append(out, s)
		}
	}
	return withoutNamesakes(o, out)
}

func (s Source) name() string { return s.Get("metadata", "name").Text() }

// withoutNamesakes drops the documents of other objects whose name is a part of this one's,
// as "shop" is of "shop-cache". The object has the name of the document that it resembles most.
// One with another name stays if the object has all that it says: it may be a patch.
func withoutNamesakes(o *Object, sources []Source) []Source {
	named := slices.DeleteFunc(slices.Clone(sources), Source.IsList)
	if !slices.ContainsFunc(named, func(s Source) bool { return s.name() != named[0].name() }) {
		return sources
	}
	own, most := "", -1
	for _, s := range named {
		same, _ := s.agreement(o)
		if same > most || (same == most && len(s.name()) > len(own)) {
			own, most = s.name(), same
		}
	}
	return slices.DeleteFunc(sources, func(s Source) bool {
		if s.IsList() || s.name() == own {
			return false
		}
		same, different := s.agreement(o)
		return different > 0 || same == most
	})
}

// agreement counts the values outside the metadata that the object has too, and the others.
func (s Source) agreement(o *Object) (same, different int) {
	for key, field := range s.Fields() {
		if key != "metadata" {
			a, b := agreement(field, o.Find(key))
			same, different = same+a, different+b
		}
	}
	return same, different
}

func agreement(said, got Value) (same, different int) {
	switch {
	case said.IsScalar() && said.Text() == got.Text():
		return 1, 0
	case said.IsScalar():
		return 0, 1
	}
	for key, field := range said.Fields() {
		a, b := agreement(field, got.Find(key))
		same, different = same+a, different+b
	}
	items := got.Items()
	for i, item := range said.Items() {
		if i < len(items) {
			a, b := agreement(item, items[i])
			same, different = same+a, different+b
		}
	}
	return same, different
}

// written is where a value of a rendered object comes from: the last document that
// says the same at its place, or else the last one that says anything there. An
// object is where it stood before it was patched.
func (o *Object) written(v Value) Position {
	path := v.Path()
	var near Position
	for _, s := range o.Sources {
		at := s.says(o.Value, path)
		switch {
		case !at.Present() || path == "" || strings.HasPrefix(path, "metadata.name"):
		case at.Text() == v.Text():
			return s.position(at)
		case near == Position{}:
			near = s.position(at)
		}
	}
	if near.File != "" {
		return near
	}
	for _, s := range slices.Backward(o.Sources) {
		if !s.IsList() {
			at := alongside(o.Value, s.Value, path)
			if !at.Present() {
				at = s.Value
			}
			return s.position(at)
		}
	}
	return Position{File: o.Origin.File}
}

// says is the value that the document gives for a path of the object.
func (s Source) says(object Value, path string) Value {
	if !s.IsList() {
		return alongside(object, s.Value, path)
	}
	for _, op := range slices.Backward(s.Items()) {
		target := patched(object, op).Path()
		if rest, ok := strings.CutPrefix(path, target); ok && target != "" && (rest == "" || strings.ContainsAny(rest[:1], ".[")) {
			return op.Get("value").Follow(rest)
		}
	}
	return Value{}
}

// patched is the value that an operation of a JSON patch wrote. Later operations move the
// items of a list, so an added item is found by its content.
func patched(object, op Value) Value {
	pointer := op.Get("path").Text()
	if end := strings.LastIndexByte(pointer, '/'); end > 0 && op.Get("op").Text() == "add" {
		for _, item := range slices.Backward(pointed(object, pointer[:end]).Items()) {
			if same, different := agreement(op.Get("value"), item); same > 0 && different == 0 {
				return item
			}
		}
	}
	return pointed(object, pointer)
}

// pointed follows a JSON pointer; "-" is the last item of a list.
func pointed(v Value, pointer string) Value {
	for key := range strings.SplitSeq(strings.TrimPrefix(pointer, "/"), "/") {
		items := v.Items()
		i, err := strconv.Atoi(key)
		switch {
		case !v.IsList():
			v = v.Get(strings.NewReplacer("~1", "/", "~0", "~").Replace(key))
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

// alongside follows a path of one document in another. Items of lists belong
// together by their names.
func alongside(a, b Value, path string) Value {
	for path != "" {
		next, rest, ok := a.step(path)
		if !ok {
			return Value{}
		}
		other, _, _ := b.step(path)
		if name := next.Get("name").Text(); a.IsList() && name != "" {
			other = Value{}
			for _, item := range b.Items() {
				if item.Get("name").Text() == name {
					other = item
				}
			}
		}
		a, b, path = next, other, rest
	}
	return b
}
