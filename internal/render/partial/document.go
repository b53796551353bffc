package partial

import (
	"encoding/hex"
	"regexp"
	"slices"
	"strings"
)

// Document is a YAML document of a template's output.
type Document struct {
	// Text is what the stand-ins give. It is empty if only other values give the document.
	Text string
	Types
	// Name is computed if several branches write one.
	Name Scalar
	// Items are the types of the entries of `items`, which count if the document is a list.
	Items Types
	// Guard stands for the conditions under which the document exists.
	Guard Field
	// Fields cover all lines, also those of the branches that are not taken.
	Fields []Field
}

// Types say what an object may be. They have an entry for each branch that writes one.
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

// Field is a place in a document.
type Field struct {
	// Path has keys and list indexes. The index of the items that only other values give is "-".
	Path []string
	// Token covers the text of the field and its unknown values. Layout covers how they are put
	// together: indentation, the ends of branches, aliases. If both are the same in two revisions,
	// so is the real value. Stored approvals hold the Token alone.
	Token, Layout string
	// Causes are empty if the field is known, given that the document exists.
	Causes Causes
	// StandIn is true if the text of the field is not a probable value.
	StandIn bool
}

// mark is an unknown value or condition that a line depends on.
type mark struct {
	role markRole
	// id enters the Token of the field, and layout its Layout. Either may be empty.
	id, layout string
	causes     Causes
	standIn    bool
	// closes is the condition of the branch whose end this is, if it is one.
	closes string
}

type markRole uint8

const (
	// valueMark is for what gives a part of the line's text.
	valueMark markRole = iota
	// guardMark is for the condition of a branch around the line.
	guardMark
	// placeMark is for what decides where the line belongs.
	placeMark
)

type line struct {
	// path is that of the field, and fullPath goes on into a list item that the stand-ins lack.
	path, fullPath []string
	// text is the line without stand-ins, and shown with them.
	text, shown string
	marks       []mark
	absent      bool
	// isText is true within a scalar of several lines, and blank for an empty line there.
	isText, blank bool
	// opensPath is true if the line has the last key or item of its path.
	opensPath bool
}

func (l line) isBelow(path []string) bool {
	return len(l.path) >= len(path) && slices.Equal(l.path[:len(path)], path)
}

func (l line) computed() bool {
	return slices.ContainsFunc(l.marks, func(m mark) bool { return m.role == valueMark })
}

// draft is a document while it is read.
type draft struct {
	text  strings.Builder
	lines []line
	// present is true once the stand-ins give it content.
	present bool
	// mayContinue is true if an unknown text starts at the margin, where it can add documents.
	mayContinue bool
}

func (d *draft) document() Document {
	var out Document
	if d.present {
		out.Text = d.text.String()
	}
	guards := slices.DeleteFunc(slices.Clone(d.anchor().marks), func(m mark) bool { return m.role != guardMark })
	for _, m := range guards {
		out.Guard.add(m)
	}
	d.markRepeatedKeys(guards)
	d.followAliases()
	index := map[string]int{}
	for _, l := range d.lines {
		key := strings.Join(l.path, "\x00")
		if _, seen := index[key]; !seen {
			index[key], out.Fields = len(out.Fields), append(out.Fields, Field{Path: l.path, Token: key})
		}
		field := &out.Fields[index[key]]
		if l.blank {
			field.add(mark{layout: "blank line"})
			continue
		}
		field.Token = hash(field.Token, l.text)
		for _, m := range l.marks {
			if !hasGuard(guards, m) {
				field.add(m)
			}
		}
		out.identify(l)
	}
	if d.mayContinue && len(out.Kinds) > 0 {
		out.addUnknown()
	}
	out.Guard.encode()
	for i := range out.Fields {
		out.Fields[i].encode()
	}
	return out
}

// anchor is the line whose conditions are those of the document.
func (d *draft) anchor() line {
	isKind := func(l line) bool { return slices.Equal(l.path, []string{"kind"}) && l.absent != d.present }
	return d.lines[max(0, slices.IndexFunc(d.lines, isKind))]
}

func (f *Field) add(m mark) {
	if m.id != "" {
		f.Token = hash(f.Token, m.id)
	}
	if m.layout != "" {
		f.Layout = hash(f.Layout, f.Token, m.layout)
	}
	f.Causes = f.Causes.With(Causes{Sources: m.causes.Sources, Calls: m.causes.Calls})
	f.StandIn = f.StandIn || m.standIn
}

func (f *Field) encode() {
	f.Token, f.Layout = hex.EncodeToString([]byte(f.Token)), hex.EncodeToString([]byte(f.Layout))
}

// flowName matches metadata in flow style that starts with the name.
var flowName = regexp.MustCompile(`^\{ *name: +["']?([\w.-]+)["']? *[,}]`)

// identify takes the type or the name from a line.
func (d *Document) identify(l line) {
	types, path := &d.Types, strings.Join(l.fullPath, "\x00")
	if len(l.fullPath) > 0 && l.fullPath[0] == "items" {
		types, path = &d.Items, strings.Join(l.fullPath[min(2, len(l.fullPath)):], "\x00")
	}
	_, text, isEntry := strings.Cut(l.shown, ":")
	text, _, _ = strings.Cut(text, " #")
	value := Scalar{Text: strings.Trim(text, " \t\r\"'"), Computed: l.computed()}
	if m := flowName.FindStringSubmatch(value.Text); m != nil && path == "metadata" {
		path, value.Text = "metadata\x00name", m[1]
	}
	switch {
	case types == &d.Items && path == "":
		if content := strings.Trim(l.shown, " -"); value.Computed || content != "" && content != "items:" && value.Text != "[]" {
			types.addUnknown()
		}
	case !isEntry && !value.Computed && l.shown == "", isEntry && value == Scalar{}:
	case path == "apiVersion":
		types.APIVersions = addScalar(types.APIVersions, value, isEntry)
	case path == "kind":
		types.Kinds = addScalar(types.Kinds, value, isEntry)
	case path == "metadata\x00name" && types == &d.Types && !isEntry:
		d.Name.Computed = true
	case path == "metadata\x00name" && types == &d.Types:
		value.Computed = value.Computed || d.Name != Scalar{}
		d.Name = value
	}
}

// addScalar adds the value on a line. A line without a key, such as that of an unknown entry
// of an encoded map, belongs to the last value.
func addScalar(values []Scalar, value Scalar, isEntry bool) []Scalar {
	switch {
	case isEntry:
		value.Computed = value.Computed || strings.ContainsAny(value.Text, "*&!|>")
		return append(values, value)
	case len(values) == 0:
		return []Scalar{{Computed: true}}
	}
	values[len(values)-1].Computed = true
	return values
}
