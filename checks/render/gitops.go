package render

import (
	"errors"
	"fmt"
	"slices"
)

// This file compares manifests that carry their own render version, so that each object is checked by itself:
//
//	metadata:
//	  annotations:
//	    rollout-pin.dev/render-version: "3"   # must be raised whenever the rest of the object changes

// DefaultVersionKey is the annotation that carries an object's render version.
const DefaultVersionKey = "rollout-pin.dev/render-version"

// serverFields are written by API servers and controllers, not by a renderer.
var serverFields = Globs{
	"/status", "/metadata/managedFields", "/metadata/resourceVersion", "/metadata/uid", "/metadata/generation",
	"/metadata/creationTimestamp", "/metadata/annotations/kubectl.kubernetes.io~1last-applied-configuration",
}

// VersionKey is the annotation or field in which an object has its render version: the number that must
// be raised whenever the object's content changes.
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

// Options extends o to ignore server fields and the version itself.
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
	if doc.isFile {
		return Version{}, fmt.Errorf("%s is not a Kubernetes object, so it carries no version: give --base-version and --head-version, or leave the document out with --ignore-path", doc.Label)
	}
	v := k.path.In(doc.root)
	version, err := VersionOf(doc.File, v)
	if err != nil {
		return Version{}, fmt.Errorf("%s of %s: %w", k.text, doc.Label, err)
	}
	return version, nil
}

// Objects returns a comparison for each object that is in both outputs, using the object's own version.
// Names that differ only in a hash count as the same object. Only an object that changed needs a
// version.
func Objects(base, head Output, key VersionKey) []*Comparison {
	var out []*Comparison
	for _, p := range pairHashedNames(pairDocuments(base.Documents, head.Documents)) {
		if p.base == nil || p.head == nil {
			continue
		}
		// A match by similar names is a guess, so it counts only for an object that had a version.
		hasSameName := p.base.identity == p.head.identity
		if hasSameName || key.isSetIn(*p.base) {
			out = append(out, compareObject(*p.base, *p.head, key))
		}
	}
	return out
}

func (k VersionKey) isSetIn(doc Content) bool { return k.path.In(doc.root).Exists() }

func compareObject(base, head Content, key VersionKey) *Comparison {
	c := &Comparison{Base: key.sideOf(base), Head: key.sideOf(head), Object: head.Object, Where: head.Position}

	beginsVersioning := c.Head.VersionErr == nil && !key.isSetIn(base)
	if beginsVersioning {
		c.Base = nil // the object gets its first version, so there is no earlier one to compare with
		return c
	}

	// An unchanged object needs no version. Giving both sides the same empty one lets it pass, even if
	// the change removes its version.
	unreadableOnBothSides := c.Base.VersionErr != nil && c.Head.VersionErr != nil
	headOmitsKey := !key.path.In(head.root).Present() // A key with a null value is not omitted.
	if (unreadableOnBothSides || headOmitsKey) && c.Head.sameFingerprint(c.Base) {
		for _, side := range c.sides() {
			side.Version = Version{}
			side.VersionErr = nil
		}
	}
	return c
}

// toolFields are meant for this tool, for kustomize and kpt, or for SOPS, which rewrites them on every
// edit.
var toolFields = Globs{
	"/metadata/annotations/rollout-pin.dev~1*",
	"/metadata/annotations/{,internal.}config.kubernetes.io~1*",
	"/metadata/annotations/{,kustomize.}config.k8s.io~1*",
	"/sops",
}

// sideOf returns an object's version, and the part of the object whose change requires a new version.
func (k VersionKey) sideOf(doc Content) *Side {
	// The keys of these two maps have entries of their own. Without the entries of the maps themselves, an
	// empty map equals none, as it does for Kubernetes.
	doc.Entries = slices.DeleteFunc(dropIgnored(doc.Entries, toolFields), func(e Entry) bool {
		return e.Path == "/metadata/labels" || e.Path == "/metadata/annotations"
	})
	outputs, _ := withoutChartLabel([]Output{{Documents: []Content{doc}}})

	version, err := k.Of(doc)
	return NewSide(version, err, outputs)
}
