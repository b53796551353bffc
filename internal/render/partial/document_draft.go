package partial

import (
	"encoding/hex"
	"slices"
	"strings"
)

// documentDraft collects the lines of one YAML document in the output of a template with unknown inputs.
type documentDraft struct {
	// text is what the template renders with stand-ins for those inputs.
	text strings.Builder
	// lines also has those of the branches that the stand-ins do not take.
	lines []line
	// hasContent is false if all fields are in such branches.
	hasContent bool
	// mayAddDocuments is true if an unknown text starts in the first column.
	mayAddDocuments bool
}

// document finishes the draft. The conditions around its `kind` line decide whether the whole document
// exists, so they go into Document.Guard and not into each field. Here no field is uncertain:
//
//	{{- if .on }}
//	kind: B
//	{{- end }}
func (d *documentDraft) document() Document {
	var out Document
	if d.hasContent {
		out.Text = d.text.String()
	}

	documentGuards := d.kindLine().guards()
	for _, guard := range documentGuards {
		out.Guard.add(guard)
	}
	out.Guard.encodeAsHex()

	d.markRepeatedKeys(documentGuards)
	d.followAliases()
	out.Fields = d.fields(documentGuards)

	for _, l := range d.lines {
		if !l.blank {
			out.readTypeOrName(l)
		}
	}
	if d.mayAddDocuments && len(out.Kinds) > 0 {
		out.addUnknownType()
	}
	return out
}

// fields groups the lines by their paths. It hashes the text and the dependencies of each field's lines
// into Token and Layout, the digests by which two revisions of the field are compared.
func (d *documentDraft) fields(documentGuards []dependency) []Field {
	var fields []Field
	indexByPath := map[string]int{}
	for _, l := range d.lines {
		path := strings.Join(l.path, "\x00")
		if _, seen := indexByPath[path]; !seen {
			indexByPath[path] = len(fields)
			fields = append(fields, Field{Path: l.path, Token: path})
		}
		field := &fields[indexByPath[path]]
		if l.blank {
			field.add(dependency{layout: "blank line"})
			continue
		}
		field.Token = hash(field.Token, l.knownText)
		for _, dep := range l.dependencies {
			if !hasGuard(documentGuards, dep) {
				field.add(dep)
			}
		}
	}
	for i := range fields {
		fields[i].encodeAsHex()
	}
	return fields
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
