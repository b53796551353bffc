package render

import (
	"errors"
	"fmt"
	"slices"
)

// DefaultVersionKey is the annotation that carries an object's render version.
const DefaultVersionKey = "rollout-pin.dev/render-version"

// serverFields are written by API servers and controllers: no output of a renderer.
var serverFields = Globs{
	"/status", "/metadata/managedFields", "/metadata/resourceVersion", "/metadata/uid", "/metadata/generation",
	"/metadata/creationTimestamp", "/metadata/annotations/kubectl.kubernetes.io~1last-applied-configuration",
}

// VersionKey says where an object carries its version: an annotation, or a field.
type VersionKey struct {
	path FieldPath
	text string
}

// ParseVersionKey reads an annotation key, or a JSONPath in braces.
func ParseVersionKey(text string) (VersionKey, error) {
	if len(text) > 0 && text[0] == '{' {
		path, err := ParseFieldPath(text)
		return VersionKey{path, text}, err
	}
	if text == "" {
		return VersionKey{}, errors.New("the version key is empty")
	}
	return VersionKey{FieldPath{"metadata", "annotations", text}, "annotation " + text}, nil
}

// Options returns options under which neither server fields nor the version
// itself are output.
func (k VersionKey) Options(o Options) Options {
	o.Ignore = slices.Concat(serverFields, Globs{escapeGlob(k.path.Pointer())}, o.Ignore)
	return o
}

// escapeGlob makes a pointer match itself only.
func escapeGlob(pointer string) string {
	var out []rune
	for _, r := range pointer {
		switch r {
		case '*', '?', '[', ']', '{', '}', '\\':
			out = append(out, '\\')
		}
		out = append(out, r)
	}
	return string(out)
}

// Of reads the version of an object.
func (k VersionKey) Of(doc Content) (Version, error) {
	if doc.file {
		return Version{}, fmt.Errorf("%s is no object and carries no version: give --base-version and --head-version, or leave it out with --ignore-path", doc.Label)
	}
	v := k.path.In(doc.root)
	version, err := VersionOf(doc.File, v)
	if err != nil {
		return Version{}, fmt.Errorf("%s of %s: %w", k.text, doc.Label, err)
	}
	return version, nil
}

// Objects pairs the objects of two outputs by identity, or by names that differ only
// in a hash, and judges each by its own version. An unchanged object without a version is
// fine; a changed one is not. An object that is only on one side has nothing to be compared with.
func Objects(base, head Output, key VersionKey) []*Comparison {
	var out []*Comparison
	for _, p := range pairHashedNames(pairDocuments(base.Documents, head.Documents)) {
		if p.base == nil || p.head == nil {
			continue
		}
		// Similar names are a guess, which must not make an object need a version.
		if p.base.identity == p.head.identity || key.path.In(p.base.root).Exists() {
			out = append(out, compareObject(*p.base, *p.head, key))
		}
	}
	return out
}

func compareObject(base, head Content, key VersionKey) *Comparison {
	sideOf := func(doc Content) *Side {
		v, err := key.Of(doc)
		return NewSide(v, err, []Output{{Documents: []Content{doc}}})
	}
	c := &Comparison{Base: sideOf(base), Head: sideOf(head), Object: head.Object, Where: head.Position}
	if c.Head.VersionErr == nil && !key.path.In(base.root).Exists() {
		c.Base = nil // the object begins to carry a version
		return c
	}

	unversioned := c.Base.VersionErr != nil && c.Head.VersionErr != nil
	if unversioned && c.Head.sameFingerprint(c.Base) {
		c.Base.VersionErr = nil
		c.Head.VersionErr = nil
	}
	return c
}
