package cloudinit

import (
	"slices"
	"strconv"

	"github.com/hashicorp/hcl/v2"
)

// A value beyond these limits is unknown.
const (
	maxPieces = 5000
	maxBytes  = 4 << 20
)

type valueKind int

const (
	// nullKind is also what a failed expression gives, so that try() goes on.
	nullKind valueKind = iota
	// textKind covers numbers, booleans and whatever is unknown.
	textKind
	listKind
	objectKind
)

// value is what an expression yields in one scenario.
type value struct {
	kind   valueKind
	text   text
	fields []field
	items  []value

	// size is how many bytes a text has at least. The text itself is kept without its encodings.
	size   int
	base64 bool
	// weight counts the values and text in a collection at any depth, and derived says if one may hold the payload.
	weight  int
	derived bool

	// origin is the same for expressions that must have the same value, known or not.
	origin string
	// byDefault is set on the default of a variable that users can set.
	byDefault bool
}

// field is an attribute of an object. Its name may be unknown.
type field struct {
	name  string
	at    hcl.Range
	value value
}

func literal(chars string, at hcl.Range) value {
	return value{kind: textKind, text: text{{chars: chars, at: at}}, size: len(chars)}
}

func boolean(b bool) value { return literal(strconv.FormatBool(b), hcl.Range{}) }

func gap(mark string) value {
	return value{kind: textKind, text: text{{chars: mark}}, derived: mark != unknownMark}
}

// unknown is the result of an operation that is not evaluated.
func unknown(operands ...value) value {
	if slices.ContainsFunc(operands, func(v value) bool { return v.derived }) {
		return gap(derivedMark)
	}
	return gap(unknownMark)
}

func list(items ...value) value { return collection(value{kind: listKind, items: items}) }

func object(fields ...field) value { return collection(value{kind: objectKind, fields: fields}) }

func collection(v value) value {
	for _, element := range v.elements() {
		v.weight += 1 + element.weight + len(element.text) + element.text.length()/(maxBytes/maxPieces)
		v.size += element.size
		v.derived = v.derived || element.derived
	}
	if v.weight > maxPieces {
		return unknown(v)
	}
	return v
}

func (v value) String() string { return v.text.String() }

func (v value) isUnknown() bool { return len(v.text) == 1 && startsUnknown(v.text[0].chars) }

func (v value) isEmpty() bool { return v.kind == nullKind || v.kind == textKind && v.String() == "" }

// isFixed reports a scalar that is the same in every use of the module.
func (v value) isFixed() bool {
	return !v.byDefault && (v.kind == nullKind || v.kind == textKind && !hasGap(v.String()))
}

// entries are what a loop visits. An unknown collection has one unknown element, and
// the pieces of the payload are the payload.
func (v value) entries() []field {
	if v.kind == textKind {
		return []field{{name: unknownMark, value: v}}
	}
	out := slices.Clone(v.fields)
	for n, item := range v.items {
		out = append(out, field{name: strconv.Itoa(n), value: item})
	}
	return out
}

func (v value) elements() []value {
	var out []value
	for _, f := range v.entries() {
		out = append(out, f.value)
	}
	return out
}

// uncounted is the value where it may be shorter, or absent.
func (v value) uncounted() value {
	v.size = 0
	return v
}

func concatenate(values ...value) value {
	out := value{kind: textKind}
	length := 0
	for _, v := range values {
		if v.kind != textKind {
			v = unknown(v)
		}
		length += v.text.length()
		if len(out.text)+len(v.text) > maxPieces || length > maxBytes {
			return unknown(values...)
		}
		out.text = append(out.text, v.text...)
		out.size += v.size
		out.derived = out.derived || v.derived
		out.byDefault = out.byDefault || v.byDefault
	}
	return out
}
