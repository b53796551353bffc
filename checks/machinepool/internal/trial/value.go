package trial

import (
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/convert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// In HCL, a string with one unknown part is unknown as a whole. That would hide nearly all user data
// and provider IDs. Here a string keeps its known parts, and these private-use characters mark the
// rest. Such a string counts as unknown wherever its characters could decide something.
const (
	// UnknownMark stands for unknown characters.
	UnknownMark = "\ue001"
	// inexactMark marks a text that has all its content, but may be formatted differently by Terraform.
	inexactMark = "\ue002"
	// GzipMark precedes the base64 of a text that Terraform would compress first.
	GzipMark = "\ue003"
)

func isPartlyKnown(text string) bool {
	const firstByte = 0xee // of every mark
	return strings.IndexByte(text, firstByte) >= 0 && strings.ContainsAny(text, UnknownMark+inexactMark+GzipMark)
}

// objectWithOtherAttributesUnknown returns a simulated resource or block. No provider schema is
// available, so reading an attribute that fields lacks must be unknown instead of an error. An extra
// attribute named UnknownMark, which is added to fields, flags such an object.
func objectWithOtherAttributesUnknown(fields map[string]cty.Value) cty.Value {
	fields[UnknownMark] = cty.DynamicVal
	return cty.ObjectVal(fields)
}

func hasOtherUnknownAttributes(v cty.Value) bool {
	return v.Type().IsObjectType() && v.Type().HasAttribute(UnknownMark)
}

func isKnownNonNull(v cty.Value) bool { return v.IsKnown() && !v.IsNull() }

// iterable reports whether v is a collection whose keys are all known.
func iterable(v cty.Value) bool {
	if !isKnownNonNull(v) || hasOtherUnknownAttributes(v) {
		return false
	}
	if v.Type().IsSetType() {
		return v.IsWhollyKnown()
	}
	return v.CanIterateElements()
}

// FullyKnown reports whether v has no unknown value and no partly known string.
func FullyKnown(v cty.Value) bool {
	if !isKnownNonNull(v) {
		return v.IsKnown()
	}
	if v.Type() == cty.String {
		return !isPartlyKnown(v.AsString())
	}
	if v.CanIterateElements() {
		for key, element := range v.Elements() {
			if !FullyKnown(key) || !FullyKnown(element) {
				return false
			}
		}
	}
	return true
}

// PartialToUnknown replaces the partly known strings in v by unknown values.
func PartialToUnknown(v cty.Value) cty.Value {
	if !v.IsKnown() || FullyKnown(v) {
		return v
	}
	if e := exportOf(v); e != nil { // a stand-in for a value of captf_cluster_outputs
		return PartialToUnknown(e.asText())
	}

	out, _ := cty.Transform(exportsToUnknown(v), func(_ cty.Path, v cty.Value) (cty.Value, error) { // the callback never fails
		if text, _ := AsString(v); isPartlyKnown(text) {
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
	if !v.Type().IsObjectType() || hasOtherUnknownAttributes(v) {
		return false
	}
	for name := range v.Type().AttributeTypes() {
		if isPartlyKnown(name) {
			return true
		}
	}
	return false
}

// AsString returns the value of a string, which may contain marks.
func AsString(v cty.Value) (text string, ok bool) {
	if !isKnownNonNull(v) || v.Type() != cty.String {
		return "", false
	}
	return v.AsString(), true
}

// AsInt returns a whole number, which may be written as a string.
func AsInt(v cty.Value) (n int, ok bool) {
	number, err := convertIfNeeded(v, cty.Number)
	if err != nil || !isKnownNonNull(number) {
		return 0, false
	}
	exact := number.AsBigFloat()
	whole, _ := exact.Int64()
	return int(whole), exact.IsInt()
}

func convertIfNeeded(v cty.Value, want cty.Type) (cty.Value, error) {
	if v.Type() == want {
		return v, nil
	}
	return convert.Convert(v, want)
}

func hasFields(v cty.Value) bool { return v.Type().IsObjectType() || v.Type().IsMapType() }

// AsList returns the elements of a list, set or tuple whose length is known.
func AsList(v cty.Value) (items []cty.Value, ok bool) {
	if !iterable(v) || hasFields(v) {
		return nil, false
	}
	return v.AsValueSlice(), true
}

// ListLength returns the length of AsList without building the list.
func ListLength(v cty.Value) (n int, ok bool) {
	if !iterable(v) || hasFields(v) {
		return 0, false
	}
	return v.LengthInt(), true
}

// Field returns an attribute of an object or map, or null if it is missing. For any other v it is
// unknown.
func Field(v cty.Value, name string) cty.Value {
	if !isKnownNonNull(v) || !hasFields(v) {
		return cty.DynamicVal
	}
	if v.Type().IsObjectType() && !v.Type().HasAttribute(name) && !hasOtherUnknownAttributes(v) {
		return cty.NullVal(cty.DynamicPseudoType) // Skip HCL's slow search for a similar name.
	}
	field, diags := hcl.GetAttr(v, name, nil)
	if diags.HasErrors() && !hasOtherUnknownAttributes(v) {
		return cty.NullVal(cty.DynamicPseudoType)
	}
	return field
}

// KnownText formats a value with one line for each scalar, and UnknownMark for what is unknown.
func KnownText(v cty.Value) string {
	switch {
	case !v.IsKnown():
		return UnknownMark
	case v.IsNull():
		return ""
	case v.Type().IsPrimitiveType():
		text, _ := convertIfNeeded(v, cty.String) // every scalar converts
		return text.AsString()
	}

	var lines []string
	for key, element := range v.Elements() {
		line := KnownText(element)
		if hasFields(v) {
			line = key.AsString() + ": " + line
		}
		lines = append(lines, line)
	}
	return strings.Join(lines, "\n")
}

// StringList returns a list of strings, which may be empty.
func StringList(items ...string) cty.Value {
	if len(items) == 0 {
		return cty.ListValEmpty(cty.String)
	}
	return cty.ListVal(lists.Map(items, cty.StringVal))
}
