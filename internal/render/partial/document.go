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
	// APIVersions and Kinds have an entry for each branch that writes one. Name is computed if several do.
	APIVersions, Kinds []Scalar
	Name               Scalar
	// Guard stands for the conditions under which the document exists.
	Guard Field
	// Fields cover all lines, also those of the branches that are not taken.
	Fields []Field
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
	// Token is the same in two revisions if the real value is.
	Token string
	// Causes are empty if the field is known, given that the document exists.
	Causes Causes
	// StandIn is true if the text of the field is not a probable value.
	StandIn bool
}

// mark is an unknown value or condition that a line depends on.
type mark struct {
	id             string
	causes         Causes
	guard, standIn bool
}

type line struct {
	path []string
	// text is the line without stand-ins, and shown with them.
	text, shown string
	marks       []mark
	absent      bool
}

// draft is a document while it is read.
type draft struct {
	text  strings.Builder
	lines []line
	// present is true once the stand-ins give it content.
	present bool
}

func (d *draft) document() Document {
	var out Document
	if d.present {
		out.Text = d.text.String()
	}
	guards := slices.DeleteFunc(slices.Clone(d.anchor().marks), func(m mark) bool { return !m.guard })
	for _, m := range guards {
		out.Guard.add(m)
	}
	index := map[string]int{}
	for _, l := range d.lines {
		key := strings.Join(l.path, "\x00")
		if _, seen := index[key]; !seen {
			index[key], out.Fields = len(out.Fields), append(out.Fields, Field{Path: l.path, Token: key})
		}
		field := &out.Fields[index[key]]
		field.Token = hash(field.Token, l.text)
		for _, m := range l.marks {
			if !slices.ContainsFunc(guards, func(g mark) bool { return g.id == m.id }) {
				field.add(m)
			}
		}
		out.identify(key, l)
	}
	out.Guard.Token = hex.EncodeToString([]byte(out.Guard.Token))
	for i := range out.Fields {
		out.Fields[i].Token = hex.EncodeToString([]byte(out.Fields[i].Token))
	}
	return out
}

// anchor is the line whose conditions are those of the document.
func (d *draft) anchor() line {
	isKind := func(l line) bool { return slices.Equal(l.path, []string{"kind"}) && l.absent != d.present }
	return d.lines[max(0, slices.IndexFunc(d.lines, isKind))]
}

func (f *Field) add(m mark) {
	f.Token, f.Causes, f.StandIn = hash(f.Token, m.id), f.Causes.With(m.causes), f.StandIn || m.standIn
}

// flowName matches metadata in flow style that starts with the name.
var flowName = regexp.MustCompile(`^\{ *name: +["']?([\w.-]+)["']? *[,}]`)

func (d *Document) identify(path string, l line) {
	_, text, isEntry := strings.Cut(l.shown, ":")
	text, _, _ = strings.Cut(text, " #")
	value := Scalar{Text: strings.Trim(text, " \t\r\"'"), Computed: slices.ContainsFunc(l.marks, func(m mark) bool { return !m.guard })}
	if !isEntry || value == (Scalar{}) {
		return
	}
	if m := flowName.FindStringSubmatch(value.Text); m != nil && path == "metadata" {
		path, value.Text = "metadata\x00name", m[1]
	}
	switch path {
	case "apiVersion":
		d.APIVersions = append(d.APIVersions, value)
	case "kind":
		d.Kinds = append(d.Kinds, value)
	case "metadata\x00name":
		if d.Name != (Scalar{}) {
			value.Computed = true
		}
		d.Name = value
	}
}
