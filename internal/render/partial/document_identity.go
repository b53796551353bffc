package partial

import (
	"regexp"
	"strings"
)

// keySeparator joins the keys of a path. Unlike a dot, it cannot occur in a key.
const keySeparator = "\x00"

// readTypeOrName records the apiVersion, kind or name that a line of template output sets, if any. It
// gets the lines of both sides of a branch on an unknown value, so a document may have several kinds:
//
//	kind: {{ if .on }}A{{ else }}B{{ end }}   the kinds A and B
//	name: web-{{ .secret }}                   a name that is Computed, and so may be any
func (d *Document) readTypeOrName(l line) {
	value := valueOnLine(l)
	if len(l.fullPath) > 0 && l.fullPath[0] == "items" {
		d.readItemType(l, value)
		return
	}
	if value.isAbsent {
		return
	}

	switch path := strings.Join(l.fullPath, keySeparator); path {
	case "metadata": // metadata: {name: web}
		if match := flowName.FindStringSubmatch(value.scalar.Text); match != nil {
			value.scalar.Text = match[1]
			d.setName(value)
		}
	case "metadata" + keySeparator + "name":
		d.setName(value)
	default:
		d.addTypeField(path, value)
	}
}

// flowName matches metadata in flow style that starts with the name.
var flowName = regexp.MustCompile(`^\{ *name: +["']?([\w.-]+)["']? *[,}]`)

// lineValue is what follows the key on a line.
type lineValue struct {
	scalar Scalar
	// hasKey is false for a line that continues the value of an earlier one.
	hasKey bool
	// isAbsent is true for a key alone, and for a line with nothing on it.
	isAbsent bool
}

func valueOnLine(l line) lineValue {
	_, text, hasKey := strings.Cut(l.renderedText, ":")
	text, _, _ = strings.Cut(text, " #")
	scalar := Scalar{Text: strings.Trim(text, " \t\r\"'"), Computed: l.isComputed()}
	hasNoText := l.renderedText == "" || (hasKey && scalar.Text == "")
	return lineValue{scalar: scalar, hasKey: hasKey, isAbsent: hasNoText && !scalar.Computed}
}

// readItemType reads a line in the items of a List.
func (d *Document) readItemType(l line, value lineValue) {
	const itemDepth = 2 // "items" and the index
	pathInItem := strings.Join(l.fullPath[min(itemDepth, len(l.fullPath)):], keySeparator)
	if pathInItem != "" {
		if !value.isAbsent {
			d.Items.addTypeField(pathInItem, value)
		}
		return
	}

	// This is the `items` key itself, or the start of an item. Items in flow style are not parsed.
	content := strings.Trim(l.renderedText, " -")
	hasInlineItems := content != "" && content != "items:" && value.scalar.Text != "[]"
	if value.scalar.Computed || hasInlineItems {
		d.Items.addUnknownType()
	}
}

// setName records metadata.name. A name that takes several lines, or is set twice, counts as computed.
func (d *Document) setName(value lineValue) {
	if !value.hasKey {
		d.Name.Computed = true
		return
	}
	alreadySet := d.Name != Scalar{}
	d.Name = Scalar{Text: value.scalar.Text, Computed: value.scalar.Computed || alreadySet}
}

func (t *Types) addTypeField(path string, value lineValue) {
	switch path {
	case "apiVersion":
		t.APIVersions = addScalar(t.APIVersions, value.scalar, value.hasKey)
	case "kind":
		t.Kinds = addScalar(t.Kinds, value.scalar, value.hasKey)
	}
}

// addScalar adds the value on a line to the possible values of a field. A line without a key continues
// the previous value. Such lines are not joined, so that value counts as Computed, and may be any.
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
