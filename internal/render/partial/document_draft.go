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
		out.addUnknownType() // an unknown text may contain "---" and an object of any kind
	}
	return out
}

// fields groups the lines by their paths. Each field gets two digests by which its revisions are compared:
// Token covers its text and its unknown values, and Layout how those are assembled, such as their indentation.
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
	// Each side of an `if` may have a kind. If the document is rendered, so is the one that counts.
	for _, l := range d.lines {
		isRendered := !l.notTaken
		if slices.Equal(l.path, []string{"kind"}) && isRendered == d.hasContent {
			return l
		}
	}
	return d.lines[0]
}

// add makes the field depend on an unknown value or condition. Causes keep why it is unknown.
func (f *Field) add(dep dependency) {
	if dep.id != "" {
		f.Token = hash(f.Token, dep.id)
	}
	if dep.layout != "" {
		f.Layout = hash(f.Layout, f.Token, dep.layout)
	}
	f.Causes = f.Causes.With(Causes{Sources: dep.causes.Sources, Calls: dep.causes.Calls})
	f.StandIn = f.StandIn || dep.isPlaceholder
}

func (f *Field) encodeAsHex() {
	f.Token, f.Layout = hex.EncodeToString([]byte(f.Token)), hex.EncodeToString([]byte(f.Layout))
}
