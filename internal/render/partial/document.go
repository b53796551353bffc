package partial

import (
	"encoding/hex"
	"regexp"
	"slices"
	"strings"
)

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

// addUnknown notes that an unknown value may give an object of any type.
func (t *Types) addUnknown() {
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

// dependency is an unknown value or condition that a line depends on.
type dependency struct {
	role dependencyRole
	// id enters the Token of the field, and layout its Layout. Either may be empty.
	id, layout string
	causes     Causes
	standIn    bool
	// closes is the condition of the branch that ends here, if any.
	closes string
}

type dependencyRole uint8

const (
	// valueRole is for a value that supplies part of the line's text.
	valueRole dependencyRole = iota
	// guardRole is for the condition of a branch around the line.
	guardRole
	// placementRole is for what decides where the line belongs.
	placementRole
)

// line is a line of template output, with the unknown values and conditions that shape it.
type line struct {
	// path is the line's field. fullPath also continues into list items of branches that are not taken.
	path, fullPath []string
	// knownText has a NUL for each unknown value, and renderedText has its stand-in.
	knownText, renderedText  string
	dependencies             []dependency
	notTaken                 bool
	inMultilineScalar, blank bool
	// opensPath is true if the line has the last key or item of its path.
	opensPath bool
}

func (l line) isBelow(path []string) bool {
	return len(l.path) >= len(path) && slices.Equal(l.path[:len(path)], path)
}

func (l line) isComputed() bool {
	return slices.ContainsFunc(l.dependencies, func(dep dependency) bool { return dep.role == valueRole })
}

// documentDraft collects the lines of a document while it is read.
type documentDraft struct {
	text       strings.Builder
	lines      []line
	hasContent bool
	// mayAddDocuments is true if an unknown text starts in the first column.
	mayAddDocuments bool
}

// document groups the lines by field, and computes the digests of each field.
func (d *documentDraft) document() Document {
	var out Document
	if d.hasContent {
		out.Text = d.text.String()
	}

	guards := slices.DeleteFunc(slices.Clone(d.kindLine().dependencies), func(dep dependency) bool { return dep.role != guardRole })
	for _, dep := range guards {
		out.Guard.add(dep)
	}
	d.markRepeatedKeys(guards)
	d.followAliases()

	index := map[string]int{}
	for _, l := range d.lines {
		key := strings.Join(l.path, "\x00")
		if _, seen := index[key]; !seen {
			index[key] = len(out.Fields)
			out.Fields = append(out.Fields, Field{Path: l.path, Token: key})
		}
		field := &out.Fields[index[key]]
		if l.blank {
			field.add(dependency{layout: "blank line"})
			continue
		}
		field.Token = hash(field.Token, l.knownText)
		for _, dep := range l.dependencies {
			if !hasGuard(guards, dep) {
				field.add(dep)
			}
		}
		out.readTypeOrName(l)
	}

	if d.mayAddDocuments && len(out.Kinds) > 0 {
		out.addUnknown()
	}
	out.Guard.encodeAsHex()
	for i := range out.Fields {
		out.Fields[i].encodeAsHex()
	}
	return out
}

// kindLine returns the line with `kind`, or else the first. Its conditions are those of the document.
func (d *documentDraft) kindLine() line {
	// A document that the stand-ins produce has its kind in a taken branch, and any other in an untaken one.
	isKind := func(l line) bool { return slices.Equal(l.path, []string{"kind"}) && l.notTaken == !d.hasContent }
	return d.lines[max(0, slices.IndexFunc(d.lines, isKind))]
}

func (f *Field) add(dep dependency) {
	if dep.id != "" {
		f.Token = hash(f.Token, dep.id)
	}
	if dep.layout != "" {
		f.Layout = hash(f.Layout, f.Token, dep.layout)
	}
	f.Causes = f.Causes.With(Causes{Sources: dep.causes.Sources, Calls: dep.causes.Calls})
	f.StandIn = f.StandIn || dep.standIn
}

func (f *Field) encodeAsHex() {
	f.Token, f.Layout = hex.EncodeToString([]byte(f.Token)), hex.EncodeToString([]byte(f.Layout))
}

// flowName matches metadata in flow style that starts with the name.
var flowName = regexp.MustCompile(`^\{ *name: +["']?([\w.-]+)["']? *[,}]`)

// readTypeOrName records the apiVersion, kind or name that a line sets, if any.
func (d *Document) readTypeOrName(l line) {
	types, path := &d.Types, strings.Join(l.fullPath, "\x00")
	if len(l.fullPath) > 0 && l.fullPath[0] == "items" {
		types, path = &d.Items, strings.Join(l.fullPath[min(2, len(l.fullPath)):], "\x00")
	}
	_, text, hasKey := strings.Cut(l.renderedText, ":")
	text, _, _ = strings.Cut(text, " #")
	value := Scalar{Text: strings.Trim(text, " \t\r\"'"), Computed: l.isComputed()}
	if m := flowName.FindStringSubmatch(value.Text); m != nil && path == "metadata" {
		path, value.Text = "metadata\x00name", m[1]
	}
	switch {
	case types == &d.Items && path == "": // the `items` key itself, or the start of an item
		content := strings.Trim(l.renderedText, " -")
		hasInlineItems := content != "" && content != "items:" && value.Text != "[]"
		if value.Computed || hasInlineItems {
			types.addUnknown()
		}
	case !hasKey && !value.Computed && l.renderedText == "", hasKey && value == Scalar{}:
		return // the line has no value
	case path == "apiVersion":
		types.APIVersions = addScalar(types.APIVersions, value, hasKey)
	case path == "kind":
		types.Kinds = addScalar(types.Kinds, value, hasKey)
	case path == "metadata\x00name" && types == &d.Types && !hasKey: // the name continues on this line
		d.Name.Computed = true
	case path == "metadata\x00name" && types == &d.Types:
		value.Computed = value.Computed || d.Name != Scalar{}
		d.Name = value
	}
}

// addScalar adds the value on a line. A line without a key, such as that of an unknown entry
// of an encoded map, belongs to the last value.
func addScalar(values []Scalar, value Scalar, hasKey bool) []Scalar {
	switch {
	case hasKey:
		isIndirect := strings.ContainsAny(value.Text, "*&!|>") // a YAML alias, anchor, tag or block scalar
		value.Computed = value.Computed || isIndirect
		return append(values, value)
	case len(values) == 0:
		return []Scalar{{Computed: true}}
	}
	values[len(values)-1].Computed = true
	return values
}
