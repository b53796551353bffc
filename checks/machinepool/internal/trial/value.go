package trial

import (
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/convert"
)

// To HCL, a text with one unknown part is unknown as a whole. That would hide nearly all user data
// and provider IDs, so texts keep their known parts here, and private-use characters mark the rest.
// Such a text counts as unknown wherever its characters could decide something.
const (
	// Gap stands for unknown characters.
	Gap = "\ue001"
	// inexact marks a text that has all its content, but not in the runtime's spelling.
	inexact = "\ue002"
	// Gzipped begins the base64 of a text that the runtime compresses first.
	Gzipped = "\ue003"
)

func partial(text string) bool {
	const firstByte = 0xee // of every mark
	return strings.IndexByte(text, firstByte) >= 0 && strings.ContainsAny(text, Gap+inexact+Gzipped)
}

// openObject has further attributes, all unknown: no provider's schema is at hand.
func openObject(fields map[string]cty.Value) cty.Value {
	fields[Gap] = cty.DynamicVal
	return cty.ObjectVal(fields)
}

func isOpen(v cty.Value) bool { return v.Type().IsObjectType() && v.Type().HasAttribute(Gap) }

func present(v cty.Value) bool { return v.IsKnown() && !v.IsNull() }

// iterable reports a collection whose keys are all known.
func iterable(v cty.Value) bool {
	if !present(v) || isOpen(v) {
		return false
	}
	if v.Type().IsSetType() {
		return v.IsWhollyKnown()
	}
	return v.CanIterateElements()
}

// Certain reports a value that is known to the last character.
func Certain(v cty.Value) bool {
	if !present(v) {
		return v.IsKnown()
	}
	if v.Type() == cty.String {
		return !partial(v.AsString())
	}
	if v.CanIterateElements() {
		for key, element := range v.Elements() {
			if !Certain(key) || !Certain(element) {
				return false
			}
		}
	}
	return true
}

// Exact turns the partly known texts of a value into unknown ones.
func Exact(v cty.Value) cty.Value {
	if !v.IsKnown() || Certain(v) {
		return v
	}
	if e := exportOf(v); e != nil {
		return Exact(e.asText())
	}

	out, _ := cty.Transform(withoutExports(v), func(_ cty.Path, v cty.Value) (cty.Value, error) { // the callback never fails
		if text, _ := Text(v); partial(text) {
			return cty.UnknownVal(cty.String).RefineNotNull(), nil
		}
		if hasPartialKey(v) {
			return cty.UnknownVal(v.Type()), nil
		}
		return v, nil
	})
	return out
}

func hasPartialKey(v cty.Value) bool {
	if !v.Type().IsObjectType() || isOpen(v) {
		return false
	}
	for name := range v.Type().AttributeTypes() {
		if partial(name) {
			return true
		}
	}
	return false
}

// Text returns a string, which may have gaps.
func Text(v cty.Value) (text string, ok bool) {
	if !present(v) || v.Type() != cty.String {
		return "", false
	}
	return v.AsString(), true
}

// Int returns a whole number, which may be written as a string.
func Int(v cty.Value) (n int, ok bool) {
	number, err := converted(v, cty.Number)
	if err != nil || !present(number) {
		return 0, false
	}
	exact := number.AsBigFloat()
	whole, _ := exact.Int64()
	return int(whole), exact.IsInt()
}

// converted spares a value of the wanted type the search for a conversion.
func converted(v cty.Value, want cty.Type) (cty.Value, error) {
	if v.Type() == want {
		return v, nil
	}
	return convert.Convert(v, want)
}

func hasFields(v cty.Value) bool { return v.Type().IsObjectType() || v.Type().IsMapType() }

// List returns the elements of a list, set or tuple whose length is known.
func List(v cty.Value) (items []cty.Value, ok bool) {
	if !iterable(v) || hasFields(v) {
		return nil, false
	}
	return v.AsValueSlice(), true
}

// Length is that of List, which takes long to list the elements.
func Length(v cty.Value) (n int, ok bool) {
	if !iterable(v) || hasFields(v) {
		return 0, false
	}
	return v.LengthInt(), true
}

// Field is null where an object or map lacks the key, and unknown for other values.
func Field(v cty.Value, name string) cty.Value {
	if !present(v) || !hasFields(v) {
		return cty.DynamicVal
	}
	if v.Type().IsObjectType() && !v.Type().HasAttribute(name) && !isOpen(v) {
		return cty.NullVal(cty.DynamicPseudoType) // HCL would first look for a similar name
	}
	field, diags := hcl.GetAttr(v, name, nil)
	if diags.HasErrors() && !isOpen(v) {
		return cty.NullVal(cty.DynamicPseudoType)
	}
	return field
}

// Sketch writes down what is known of a value, with a line for each scalar.
func Sketch(v cty.Value) string {
	switch {
	case !v.IsKnown():
		return Gap
	case v.IsNull():
		return ""
	case v.Type().IsPrimitiveType():
		text, _ := converted(v, cty.String) // every scalar converts
		return text.AsString()
	}

	var lines []string
	for key, element := range v.Elements() {
		line := Sketch(element)
		if hasFields(v) {
			line = key.AsString() + ": " + line
		}
		lines = append(lines, line)
	}
	return strings.Join(lines, "\n")
}

// weight measures a value in steps.
func weight(v cty.Value) int {
	if text, ok := Text(v); ok {
		return len(text) / bytesPerStep
	}
	if !present(v) || !v.CanIterateElements() {
		return 0
	}
	total := 0
	for _, element := range v.Elements() {
		total += 1 + weight(element)
		if total > maxSteps {
			break
		}
	}
	return total
}
