package crd

import (
	"cmp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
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
		found = append(found, s.violationsAcrossAPIVersions(o, old)...)
	case !Equal(old.Find("spec"), o.Find("spec")):
		found = append(found, s.introducedViolations(o, old)...)
	}
	if len(found) == 0 {
		return nil
	}

	omitted := s.omissionsOfPatch(o, old)
	found = slices.DeleteFunc(found, func(v Violation) bool {
		isUnknown := HasUnknownValue(o, v.Field) || HasUnknownValue(old, v.Field)
		return isUnknown || s.mayBeRepairedByWebhook(o, old, v.Field) || slices.Contains(omitted, v)
	})
	slices.SortFunc(found, func(a, b Violation) int {
		return cmp.Or(cmp.Compare(a.Field, b.Field), cmp.Compare(a.Message, b.Message))
	})
	return slices.Compact(found)
}

// violationsAcrossAPIVersions validates a manifest that moves to another API version. The API server
// accepts an invalid value that does not change, but fields move between versions, and only a conversion
// webhook could match them. So a value counts as unchanged if the old spec has it in any field. Likewise, a
// field is not missing if the mapping that lacks it has only moved, or if the old manifest left it empty.
func (s *Schema) violationsAcrossAPIVersions(o, old *model.Object) []Violation {
	return lists.Filter(s.validate(o, nil), func(v Violation) bool {
		value, before := o.Follow(v.Field), old.Follow(v.Field)
		if parent, name, isNested := strings.CutLast(v.Field, "."); isNested && !value.Exists() {
			isDroppedByConversion := before.Exists() && IsEmpty(before)
			return !isDroppedByConversion && !oldReferenceLacks(old, parent, name) && !hasMoved(o.Follow(parent), old.Find("spec"))
		}
		rules := sharedTable(o.APIVersion, o.Kind).find(v.Field).Rules
		if slices.ContainsFunc(rules, func(r Rule) bool { return r.Message == v.Message }) && Equal(value, before) {
			return false
		}
		text := value.Text()
		isUnchanged := text != "" && anyScalar(old.Find("spec"), func(stored string) bool { return stored == text })
		return !isUnchanged
	})
}

// hasMoved reports whether an equal mapping lies at or below old, at another path.
func hasMoved(mapping, old model.Value) bool {
	return old.Any(func(_ string, v model.Value) bool {
		return v.IsMap() && v.Path() != mapping.Path() && Equal(v, mapping)
	})
}

// introducedViolations validates an update. If the old object has a violation too, then the cluster
// accepted it, so our schema must be stricter than the cluster's, and the violation is left out.
func (s *Schema) introducedViolations(o, old *model.Object) []Violation {
	found := s.validate(o, old)
	if len(found) == 0 {
		return found
	}
	if s.fullSchema != nil && old.Provenance() != model.Manifest { // Only a real CRD gives a full schema.
		return found // The old object is from the cluster, so this is what its API server decides.
	}

	// Some rules apply only to a creation, and others only to an update.
	asCreation, asUpdate := s.validate(old, nil), s.validate(old, old)
	excuses := map[violationKey]int{}
	for _, v := range lists.Distinct(append(asCreation, asUpdate...)) {
		excuses[keyOf(v, old)]++
	}

	// Each old violation excuses only one, so a second list item with the same mistake is reported.
	var introduced []Violation
	for _, v := range lists.Distinct(found) {
		if key := keyOf(v, o); excuses[key] > 0 {
			excuses[key]--
		} else {
			introduced = append(introduced, v)
		}
	}
	return introduced
}

// violationKey identifies a violation even if its list item moves.
type violationKey struct{ pathWithoutIndexes, message, value string }

func keyOf(v Violation, o *model.Object) violationKey {
	return violationKey{
		pathWithoutIndexes: listIndex.ReplaceAllString(v.Field, "[]"),
		message:            v.Message,
		value:              o.Follow(v.Field).Text(),
	}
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
