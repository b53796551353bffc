package model

import (
	"strings"

	"go.yaml.in/yaml/v3"
)

// GroupKind identifies a kind without its version.
type GroupKind struct{ Group, Kind string }

// Origin is where an object was read.
type Origin struct {
	// File is the path as the user gave it. It is empty for an object from a cluster.
	File string
	// By is the file or folder that decides to which management cluster the object is applied, if any.
	By string
	// Document is the index of the YAML document in the file, from 0.
	Document int
	// Context is the kubeconfig context of a live object.
	Context string
	// Template is the Helm template that the object was rendered from, if known.
	Template string
	// Unit is "Kind/namespace/name" of the Flux or Argo CD object that applies the object, if any.
	Unit string

	// contextIsNamed is true if the user chose Context with a flag.
	contextIsNamed bool
}

// At returns a position in the object's file, or the zero Position if there is no file.
func (o Origin) At(line, column int) Position {
	if o.File == "" {
		return Position{}
	}
	return Position{File: o.File, Line: line, Column: column, Template: o.Template}
}

// DuplicateKey is a key that appears twice in one mapping.
type DuplicateKey struct {
	// Path is the dotted path of the key.
	Path          string
	First, Second Position
}

// Object is one Kubernetes object with its positions. It is immutable.
type Object struct {
	Value
	APIVersion, Kind, Namespace, Name string
	Origin                            Origin
	// Duplicates lists the object's duplicate keys. Rules skip an object that has any.
	Duplicates []DuplicateKey
	// Placeholders lists the object's variables, such as ${NAME}.
	Placeholders []Placeholder
	// Sources are the manifests and patches that a rendered object was built from, the last applied
	// first.
	Sources []Source

	// asRead is the original of an object whose status or metadata was dropped; see AsRead.
	asRead *Object
	// disputes backs Disputes.
	disputes []Dispute
}

// NewObject is like ObjectOf, but takes a yaml.Node.
func NewObject(node *yaml.Node, origin Origin) *Object { return ObjectOf(NewValue(node), origin) }

// ObjectOf returns the object whose root is v. A missing namespace stays empty: the reader of the input
// sets the default for namespaced kinds.
func ObjectOf(v Value, origin Origin) *Object {
	return &Object{
		Value:      v,
		APIVersion: v.Get("apiVersion").Text(),
		Kind:       v.Get("kind").Text(),
		Namespace:  v.Get("metadata", "namespace").Text(),
		Name:       v.Get("metadata", "name").Text(),
		Origin:     origin,
	}
}

// Group is the API group, "" for the core group.
func (o *Object) Group() string { return GroupOf(o.APIVersion) }

// GroupOf is the group of an apiVersion, "" for the core group.
func GroupOf(apiVersion string) string {
	if i := strings.IndexByte(apiVersion, '/'); i >= 0 {
		return apiVersion[:i]
	}
	return ""
}

// Version is the API version without the group.
func (o *Object) Version() string {
	if i := strings.IndexByte(o.APIVersion, '/'); i >= 0 {
		return o.APIVersion[i+1:]
	}
	return o.APIVersion
}

// GroupKind returns the API group and kind of the object.
func (o *Object) GroupKind() GroupKind { return GroupKind{o.Group(), o.Kind} }

// Ref returns the reference by which findings name the object.
func (o *Object) Ref() *ObjectRef {
	return &ObjectRef{APIVersion: o.APIVersion, Kind: o.Kind, Namespace: o.Namespace, Name: o.Name}
}

// LastApplied is the annotation in which kubectl apply keeps the whole manifest.
const LastApplied = "kubectl.kubernetes.io/last-applied-configuration"

// Annotation returns the text of an annotation and whether its key is there.
func (o *Object) Annotation(key string) (string, bool) {
	v := o.Find("metadata", "annotations", key)
	return v.Text(), v.Present()
}

// Label returns the text of a label and whether its key is there.
func (o *Object) Label(key string) (string, bool) {
	v := o.Find("metadata", "labels", key)
	return v.Text(), v.Present()
}

// At returns the position of a value of this object. For an absent value it returns the start of the
// object, so that a finding about a missing field still points at the right document.
func (o *Object) At(v Value) Position {
	if o == nil || o.Origin.File == "" {
		return Position{}
	}
	if !v.Present() {
		v = o.Value
	}
	if len(o.Sources) > 0 {
		return o.positionInSources(v)
	}
	return o.Origin.At(v.Line(), v.Column())
}

// Rendered reports whether the object is a manifest that no API server has
// seen: it has neither a status nor a resourceVersion.
func (o *Object) Rendered() bool { return o.Provenance() == Manifest }

// EditedCopy returns a copy of an object after an edit of its YAML nodes. Positions are kept.
func EditedCopy(o *Object, edit func(root *yaml.Node)) *Object {
	root := o.Node()
	edit(root)
	out := *o
	out.Value = NewValue(root)
	return &out
}
