package partial

import "slices"

// Document is a YAML document in the output of a template whose inputs are partly unknown.
type Document struct {
	// Text is the output with stand-ins, the concrete values used for unknown inputs. It is empty if
	// only other values produce the document.
	Text string
	Types
	// Name is metadata.name. It is Computed if several branches write one.
	Name Scalar
	// Items are the types of the entries of `items`, which count if the document is a list.
	Items Types
	// Guard covers the conditions under which the document exists.
	Guard Field
	// Fields cover all lines, also those of the branches that are not taken.
	Fields []Field
}

// Types are the possible apiVersions and kinds of an object: one for each branch that writes one.
type Types struct{ APIVersions, Kinds []Scalar }

// addUnknownType notes that an unknown value may give an object of any type.
func (t *Types) addUnknownType() {
	t.APIVersions, t.Kinds = append(t.APIVersions, Scalar{Computed: true}), append(t.Kinds, Scalar{Computed: true})
}

// Uncertain reports whether anything in the document depends on an unknown value.
func (d Document) Uncertain() bool {
	return d.Guard.Causes.Sources != 0 || slices.ContainsFunc(d.Fields, func(f Field) bool { return f.Causes.Sources != 0 })
}

// Scalar is the value on a line.
type Scalar struct {
	Text string
	// Computed is true if the text holds the stand-in of an unknown value.
	Computed bool
}

// Field is a field of a document, with digests of what it depends on.
type Field struct {
	// Path has keys and list indexes. The index of the items that only other values give is "-".
	Path []string
	// Token is a digest of the field's text and unknown values. Layout is a digest of how they are
	// assembled: indentation, branch boundaries, YAML aliases. If both are equal in two revisions, so
	// is the real value. Stored approvals hold only the Token.
	Token, Layout string
	// Causes are empty if the field is known, given that the document exists.
	Causes Causes
	// StandIn is true if the field's text is only a placeholder, and not its probable value.
	StandIn bool
}
