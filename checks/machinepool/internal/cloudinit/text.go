package cloudinit

import (
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
)

// These private-use characters stand in a text for what is known only at apply time.
const (
	payloadMark = "\ue000"
	unknownMark = "\ue001"
)

// Limits of one value. A text beyond them is unknown, and further variants are dropped.
const (
	maxPieces   = 5000
	maxVariants = 32
)

// piece is a run of characters, and where it is written.
type piece struct {
	chars string
	at    hcl.Range
}

// text is a string that keeps the positions of its pieces.
type text []piece

func (t text) String() string {
	var b strings.Builder
	for _, p := range t {
		b.WriteString(p.chars)
	}
	return b.String()
}

func (t text) isPayload() bool { return strings.TrimSpace(t.String()) == payloadMark }

// line is one line of a text, without its line break.
type line struct {
	chars string
	// at is where its first visible character is written.
	at hcl.Range
}

func (l line) blank() bool { return strings.TrimSpace(l.chars) == "" }

func (l line) indentation() int { return len(l.chars) - len(strings.TrimLeft(l.chars, " \t")) }

func (t text) lines() []line {
	lines := []line{{}}
	for _, p := range t {
		for n, chars := range strings.Split(p.chars, "\n") {
			if n > 0 {
				lines = append(lines, line{})
			}
			last := &lines[len(lines)-1]
			if last.blank() {
				last.at = nthLine(p.at, n)
			}
			last.chars += strings.TrimSuffix(chars, "\r")
		}
	}
	return lines
}

// nthLine is the start of a line in a range. A quoted string has its line breaks as
// escapes, so all its lines stand in one.
func nthLine(r hcl.Range, n int) hcl.Range {
	if n > 0 && r.Start.Line+n <= r.End.Line {
		r.Start = hcl.Pos{Line: r.Start.Line + n, Column: 1}
	}
	r.End = r.Start
	return r
}

// value is what an expression may yield. Conditions are not decided: both branches count.
type value struct {
	// variants are the forms of a string. Null has none.
	variants []text
	fields   []field
	items    []value
}

// field is an attribute of an object. A name may occur once for each branch.
type field struct {
	name  string
	at    hcl.Range
	value value
}

func literal(chars string, at hcl.Range) value { return value{variants: []text{{{chars, at}}}} }

func unknown() value { return literal(unknownMark, hcl.Range{}) }

func (v value) isPayload() bool { return slices.ContainsFunc(v.variants, text.isPayload) }

// first is the first form of a string, "" for anything else.
func (v value) first() string {
	if len(v.variants) == 0 {
		return ""
	}
	return v.variants[0].String()
}

// attribute is unknown unless the value is an object.
func (v value) attribute(name string) value {
	if len(v.fields) == 0 {
		return unknown()
	}
	var found []value
	for _, f := range v.fields {
		if f.name == name {
			found = append(found, f.value)
		}
	}
	return union(found...)
}

// union may be any of the values. Lists and objects get the elements of all.
func union(values ...value) value {
	var out value
	for _, v := range values {
		out.variants = append(out.variants, v.variants...)
		out.fields = append(out.fields, v.fields...)
		out.items = append(out.items, v.items...)
	}
	if len(out.fields)+len(out.items) > maxPieces {
		return unknown()
	}
	out.variants = out.variants[:min(len(out.variants), maxVariants)]
	return out
}

// concatenate joins strings in every combination of their forms.
func concatenate(values ...value) value {
	variants := []text{nil}
	for _, v := range values {
		if len(v.variants) == 0 {
			v = unknown()
		}
		var longer []text
		for _, head := range variants {
			for _, tail := range v.variants {
				if len(head)+len(tail) > maxPieces {
					return unknown()
				}
				if len(longer) < maxVariants {
					longer = append(longer, slices.Concat(head, tail))
				}
			}
		}
		variants = longer
	}
	return value{variants: variants}
}
