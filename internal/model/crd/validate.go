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
	// Field is a path that model.Value.Follow takes; empty for the whole object.
	Field string
	// Message never holds a secret.
	Message string
}

// Validate lists what a change makes invalid. Both sides must be defaulted; old is nil for
// a creation.
func (s *Schema) Validate(o, old *model.Object) []Violation {
	found := validateMetadata(o, old)
	switch {
	case old == nil:
		found = append(found, s.check(o, nil)...)
	case old.APIVersion != o.APIVersion:
		// Only a conversion webhook could line the fields up, so values that are stored
		// already pass, as the server's ratcheting lets them.
		found = append(found, lists.Filter(s.check(o, nil), func(v Violation) bool {
			text := o.Follow(v.Field).Text()
			return text == "" || !anyScalar(old.Find("spec"), func(stored string) bool { return stored == text })
		})...)
	case !Equal(old.Find("spec"), o.Find("spec")):
		found = append(found, s.introduced(o, old)...)
	}
	found = slices.DeleteFunc(found, func(v Violation) bool { return Opaque(o, v.Field) || Opaque(old, v.Field) })
	slices.SortFunc(found, func(a, b Violation) int {
		return cmp.Or(cmp.Compare(a.Field, b.Field), cmp.Compare(a.Message, b.Message))
	})
	return slices.Compact(found)
}

var listIndex = regexp.MustCompile(`\[\d+\]`)

// introduced leaves out what the base violates too: it was accepted, so the schema at hand
// is not the whole truth. With a CRD and a stored object the server's ratcheting decides.
func (s *Schema) introduced(o, old *model.Object) []Violation {
	found := s.check(o, old)
	if len(found) == 0 || s.full != nil && !old.Rendered() {
		return found
	}
	key := func(o *model.Object, v Violation) [3]string {
		return [3]string{listIndex.ReplaceAllString(v.Field, "[]"), v.Message, o.Follow(v.Field).Text()}
	}
	known := map[[3]string]int{}
	for _, v := range lists.Distinct(append(s.check(old, nil), s.check(old, old)...)) {
		known[key(old, v)]++
	}
	return lists.Filter(lists.Distinct(found), func(v Violation) bool {
		known[key(o, v)]--
		return known[key(o, v)] < 0
	})
}

// validateMetadata checks the labels and annotations that change.
func validateMetadata(o, old *model.Object) []Violation {
	var out []Violation
	for _, field := range []string{"labels", "annotations"} {
		for key, v := range o.Find("metadata", field).Fields() {
			if !v.Exists() || poolspec.OpaqueText(key) || old != nil && Equal(v, old.Find("metadata", field, key)) {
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

// Locate translates a path as the API server writes it, where keys of maps are not quoted.
func Locate(o *model.Object, path string) string {
	v, rest := o.Value, strings.TrimPrefix(path, "<nil>")
	for rest = strings.TrimPrefix(rest, "."); rest != ""; rest = strings.TrimPrefix(rest, ".") {
		var step string
		var next model.Value
		if index := listIndex.FindString(rest); v.IsList() && index != "" && strings.HasPrefix(rest, index) {
			step, next = index, v.Follow(index)
		}
		for key, field := range v.Fields() {
			for _, form := range []string{key, "[" + key + "]"} {
				if len(form) > len(step) && within(rest, form) {
					step, next = form, field
				}
			}
		}
		if !next.Present() {
			if strings.ContainsAny(rest, ".[") {
				return path
			}
			return tree.Join(v.Path(), rest)
		}
		v, rest = next, rest[len(step):]
	}
	return v.Path()
}
