package model

import (
	"slices"
	"strconv"
	"strings"

	"github.com/go-openapi/jsonpointer"
)

// positionInSources returns where the user wrote a value of an object that kustomize built. The built
// object is in no file. So if the base has `replicas: 1` and an overlay patches it to 3, a finding about
// spec.replicas points at the patch. o.Sources has those documents, the last applied first.
func (o *Object) positionInSources(v Value) Position {
	path := v.Path()
	// A patch repeats the name and namespace only to select the object.
	identifiesObject := path == "" || strings.HasPrefix(path, "metadata.name")
	if !identifiesObject {
		if position, found := o.positionOfLastWrite(path, v.Text()); found {
			return position
		}
	}
	return o.positionInOriginalManifest(path)
}

// positionOfLastWrite finds the last source that sets a field to its final text. A transformer may have
// rewritten that text, so the second choice is the last source that sets the field at all.
func (o *Object) positionOfLastWrite(path, finalText string) (position Position, found bool) {
	var secondChoice Position
	for _, s := range o.Sources {
		written := s.valueAt(o.Value, path)
		if !written.Present() {
			continue
		}
		if written.Text() == finalText {
			return s.position(written), true
		}
		if secondChoice == (Position{}) {
			secondChoice = s.position(written)
		}
	}
	return secondChoice, secondChoice.File != ""
}

// positionInOriginalManifest points at the start of the manifest if that lacks the field.
func (o *Object) positionInOriginalManifest(path string) Position {
	for _, s := range slices.Backward(o.Sources) {
		if s.isJSONPatch() {
			continue
		}
		if written := correspondingValue(o.Value, s.Value, path); written.Present() {
			return s.position(written)
		}
		return s.position(s.Value)
	}
	return Position{File: o.Origin.File}
}

// valueAt returns the value that the document sets at a path of the built object.
func (s Source) valueAt(built Value, path string) Value {
	if !s.isJSONPatch() {
		return correspondingValue(built, s.Value, path)
	}
	for _, op := range slices.Backward(s.Items()) {
		if target := patchTarget(built, op).Path(); target != "" && IsAtOrBelow(path, target) {
			return op.Get("value").Follow(strings.TrimPrefix(path, target))
		}
	}
	return Value{}
}

// patchTarget returns the value in the built object that a JSON patch operation wrote. Later operations
// can move list items, so an added item is found by its content.
func patchTarget(built, op Value) Value {
	pointer := op.Get("path").Text()
	if end := strings.LastIndexByte(pointer, '/'); end > 0 && op.Get("op").Text() == "add" {
		parent := followJSONPointer(built, pointer[:end])
		for _, item := range slices.Backward(parent.Items()) {
			if scalars := compareScalars(op.Get("value"), item); scalars.equal > 0 && scalars.different == 0 {
				return item
			}
		}
	}
	return followJSONPointer(built, pointer)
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

// correspondingValue follows a path of the built object in a source. A strategic merge patch lists only
// some items of a list, so items that have a name are matched by it, and not by their index.
func correspondingValue(built, source Value, path string) Value {
	for path != "" {
		builtChild, rest, ok := built.followFirstSegment(path)
		if !ok {
			return Value{}
		}
		if name := builtChild.Get("name").Text(); built.IsList() && name != "" {
			source = lastItemNamed(source, name)
		} else {
			source, _, _ = source.followFirstSegment(path)
		}
		built, path = builtChild, rest
	}
	return source
}

func lastItemNamed(list Value, name string) Value {
	for _, item := range slices.Backward(list.Items()) {
		if item.Get("name").Text() == name {
			return item
		}
	}
	return Value{}
}
