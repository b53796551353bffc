package crd

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// This file validates an object against the built-in table.

// checkObject returns the violations of an update, or of a creation if old is nil. It includes the rules
// that involve several fields, which the tables cannot express.
func (f *tableField) checkObject(o, old *model.Object) []Violation {
	var before model.Value
	if old != nil {
		before = old.Value
	}
	ofFields := slices.DeleteFunc(f.check(nil, o.Value, before), func(v Violation) bool {
		return isAboutUnconvertedReference(o, v.Field) || isReplacedByInlineTemplate(o, v.Field)
	})
	return slices.Concat(crossFieldViolations(o, before), referenceViolations(o), ofFields)
}

// isReplacedByInlineTemplate reports whether a path is a templateRef of a ClusterClass that embeds the template
// instead. Cluster API v1.15, which is newer than the table, allows that.
func isReplacedByInlineTemplate(o *model.Object, path string) bool {
	slot, isReference := strings.CutSuffix(path, ".templateRef")
	return isReference && o.Follow(slot).Find("template").IsMap()
}

// check appends the violations of v and its children. old is the value before the change.
func (f *tableField) check(out []Violation, v, old model.Value) []Violation {
	if f == nil || !v.Exists() {
		return out
	}
	if problem := f.ownViolation(v, old); problem != "" {
		return append(out, Violation{v.Path(), problem})
	}
	if len(f.Rules) > 0 {
		plain, _ := poolspec.Decode(v) // Other rules report what JSON cannot hold.
		out = append(out, f.brokenRules(v.Path(), plain)...)
	}
	for key, field := range v.Fields() {
		child := f.children[key]
		if child == nil {
			child = f.children[eachKey]
		}
		out = child.check(out, field, old.Find(key))
	}
	for _, item := range v.Items() {
		out = f.children[eachItem].check(out, item, model.Value{})
	}
	out = append(out, f.absentFields(v, old)...)
	return append(out, f.duplicateItems(v)...)
}

// absentFields returns a violation for each field that the mapping v must have, or must keep.
func (f *tableField) absentFields(v, old model.Value) []Violation {
	isRemovedPermanent := func(key string) bool {
		child := f.children[key]
		return child != nil && child.Permanent && old.Find(key).Exists() && !v.Find(key).Exists()
	}

	var out []Violation
	for key := range old.Fields() {
		if isRemovedPermanent(key) {
			out = append(out, Violation{v.Get(key).Path(), "cannot be removed"})
		}
	}
	for _, key := range f.Required {
		if v.IsMap() && !v.Find(key).Exists() && !isRemovedPermanent(key) {
			out = append(out, Violation{v.Get(key).Path(), "required value"})
		}
	}
	return out
}

// duplicateItems returns a violation for each item of the list v that repeats an earlier one.
func (f *tableField) duplicateItems(v model.Value) []Violation {
	if !f.Unique {
		return nil
	}
	var out []Violation
	seen := map[string]bool{}
	for _, item := range v.Items() {
		identity := item.Text()
		for _, key := range f.Keys {
			identity += "\x00" + item.Find(key).Text()
		}
		if seen[identity] {
			out = append(out, Violation{item.Path(), "duplicate value"})
		}
		seen[identity] = true
	}
	return out
}

// ownViolation returns the message for the first constraint that v itself violates, or "".
func (f *tableField) ownViolation(v, old model.Value) string {
	text := v.Text()
	n, integer := v.Int()
	switch {
	case f.Type != "" && typeOf(v) != f.Type:
		return wrongType(f.Type, v)
	case f.Immutable && hasValue(old) && !Equal(v, old):
		return "is immutable"
	case integer && f.Minimum != nil && n < *f.Minimum:
		return fmt.Sprintf("must be at least %d", *f.Minimum)
	case integer && f.Maximum != nil && n > *f.Maximum:
		return fmt.Sprintf("must be at most %d", *f.Maximum)
	case f.NotEmpty && IsEmpty(v):
		return "must not be empty"
	case f.MaxItems > 0 && len(v.Items()) > f.MaxItems:
		return fmt.Sprintf("must have at most %d items", f.MaxItems)
	case text == "" || v.Tag() != "!!str":
		// The remaining constraints are for strings, and NotEmpty has decided about an empty one.
	case len(f.Enum) > 0 && !slices.Contains(f.Enum, text):
		return "must be one of " + strings.TrimPrefix(strings.Join(f.Enum, ", "), ", ") // The first value may be "".
	case f.MaxLength > 0 && utf8.RuneCountInString(text) > f.MaxLength:
		return fmt.Sprintf("must be at most %d characters long", f.MaxLength)
	case f.Pattern != "" && !f.matches(text):
		return "must match " + f.Pattern
	}
	return ""
}

// IsEmpty is true for an absent field, "", [] and {}, and for a mapping whose fields are all null, since the
// API server drops those.
func IsEmpty(v model.Value) bool {
	for _, field := range v.Fields() {
		if field.Exists() {
			return false
		}
	}
	return v.IsMap() || v.Blank() || !hasValue(v)
}

// hasValue is false for an absent field, null and the empty string.
func hasValue(v model.Value) bool { return v.Exists() && (!v.IsScalar() || v.Text() != "") }

func (f *tableField) matches(text string) bool {
	if f.pattern == nil {
		f.pattern = regexp.MustCompile(f.Pattern)
		f.matched = map[string]bool{}
	}
	if !f.matched[text] {
		f.matched[text] = f.pattern.MatchString(text)
	}
	return f.matched[text]
}

// typeOf returns the OpenAPI type of a value after kubectl has converted it to JSON.
func typeOf(v model.Value) string {
	switch {
	case v.IsMap():
		return "object"
	case v.IsList():
		return "array"
	}
	switch plain, _ := poolspec.Decode(v); plain := plain.(type) {
	case string:
		return "string"
	case bool:
		return "boolean"
	case int64:
		return "integer"
	case float64:
		if plain == float64(int64(plain)) {
			return "integer"
		}
	}
	return "number"
}

func wrongType(want string, v model.Value) string {
	message := "must be of type " + want + ", not " + typeOf(v)
	if want == "string" && v.IsScalar() {
		message += "; quote the value"
	}
	return message
}
