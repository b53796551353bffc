package crd

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Violation is one reason for which the API server rejects an object.
type Violation struct {
	// Field is a path for model.Value.Follow. It is empty for the whole object.
	Field string
	// Message never holds a secret.
	Message string
}

// Validate returns the violations that a change introduces, except in fields whose value is unknown.
// Both objects must have their defaults. old is nil for a creation.
func (s *Schema) Validate(o, old *model.Object) []Violation {
	found := validateMetadata(o, old)
	switch {
	case old == nil:
		found = append(found, s.validate(o, nil)...)
	case old.APIVersion != o.APIVersion:
		// Only a conversion webhook could match the fields of two API versions. So any value that the
		// old spec has somewhere passes, as the API server's validation ratcheting would let it.
		found = append(found, lists.Filter(s.validate(o, nil), func(v Violation) bool {
			text := o.Follow(v.Field).Text()
			return text == "" || !anyScalar(old.Find("spec"), func(stored string) bool { return stored == text })
		})...)
	case !Equal(old.Find("spec"), o.Find("spec")):
		found = append(found, s.introducedViolations(o, old)...)
	}
	found = slices.DeleteFunc(found, func(v Violation) bool { return HasUnknownValue(o, v.Field) || HasUnknownValue(old, v.Field) })
	slices.SortFunc(found, func(a, b Violation) int {
		return cmp.Or(cmp.Compare(a.Field, b.Field), cmp.Compare(a.Message, b.Message))
	})
	return slices.Compact(found)
}

var listIndex = regexp.MustCompile(`\[\d+\]`)

// introducedViolations leaves out the violations that the old object has too: the cluster accepted that
// object, so our schema must differ from the cluster's. That is not needed with the full schema of a
// real CRD and an old object from a cluster (not Rendered), since validation ratcheting then decides.
func (s *Schema) introducedViolations(o, old *model.Object) []Violation {
	found := s.validate(o, old)
	if len(found) == 0 || s.fullSchema != nil && !old.Rendered() {
		return found
	}

	// List items may move, so violations are compared without their indexes.
	key := func(o *model.Object, v Violation) [3]string {
		return [3]string{listIndex.ReplaceAllString(v.Field, "[]"), v.Message, o.Follow(v.Field).Text()}
	}
	oldCount := map[[3]string]int{}
	for _, v := range lists.Distinct(append(s.validate(old, nil), s.validate(old, old)...)) {
		oldCount[key(old, v)]++
	}
	return lists.Filter(lists.Distinct(found), func(v Violation) bool {
		oldCount[key(o, v)]--
		return oldCount[key(o, v)] < 0
	})
}

// validateMetadata checks the labels and annotations that are new or changed.
func validateMetadata(o, old *model.Object) []Violation {
	var out []Violation
	for _, field := range []string{"labels", "annotations"} {
		for key, v := range o.Find("metadata", field).Fields() {
			if !v.Exists() || poolspec.IsUnknownText(key) || old != nil && Equal(v, old.Find("metadata", field, key)) {
				continue
			}
			var problems []string
			switch {
			case typeOf(v) != "string":
				problems = []string{wrongType("string", v)}
			case field == "labels":
				problems = append(validation.IsQualifiedName(key), validation.IsValidLabelValue(v.Text())...)
			default:
				problems = validation.IsQualifiedName(strings.ToLower(key))
			}
			if len(problems) > 0 {
				out = append(out, Violation{v.Path(), problems[0]})
			}
		}
	}
	return out
}

// ToValuePath converts a path in an API server error to the format of model.Value.Path. The API server
// does not quote keys that contain dots, so each step takes the longest key of the object that matches.
// If the object lacks a parent of the field, the path is returned unchanged.
func ToValuePath(o *model.Object, path string) string {
	v, rest := o.Value, strings.TrimPrefix(path, "<nil>")
	for rest = strings.TrimPrefix(rest, "."); rest != ""; rest = strings.TrimPrefix(rest, ".") {
		var segment string
		var next model.Value
		if index := listIndex.FindString(rest); v.IsList() && index != "" && strings.HasPrefix(rest, index) {
			segment = index
			next = v.Follow(index)
		}
		for key, field := range v.Fields() {
			for _, form := range []string{key, "[" + key + "]"} {
				if len(form) > len(segment) && isAtOrBelow(rest, form) {
					segment = form
					next = field
				}
			}
		}
		if !next.Present() {
			if strings.ContainsAny(rest, ".[") {
				return path
			}
			return tree.Join(v.Path(), rest)
		}
		v = next
		rest = rest[len(segment):]
	}
	return v.Path()
}
