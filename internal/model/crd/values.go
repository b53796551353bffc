package crd

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// Equal compares two values, ignoring style and the order of keys. Null equals absent.
func Equal(a, b model.Value) bool {
	switch {
	case !a.Exists() || !b.Exists():
		return a.Exists() == b.Exists()
	case a.IsList() && b.IsList():
		return slices.EqualFunc(a.Items(), b.Items(), Equal)
	case a.IsMap() && b.IsMap():
		return equalMaps(a, b)
	case a.Tag() == b.Tag() && a.Text() == b.Text():
		return true
	}

	// Different spellings may decode to the same value, as 0x10 and 16 do.
	x, errX := poolspec.Decode(a)
	y, errY := poolspec.Decode(b)
	return a.IsScalar() && b.IsScalar() && errX == nil && errY == nil && x == y
}

func equalMaps(a, b model.Value) bool {
	for key, field := range a.Fields() {
		if !Equal(field, b.Find(key)) {
			return false
		}
	}
	for key, field := range b.Fields() {
		if field.Exists() && !a.Find(key).Exists() {
			return false
		}
	}
	return true
}

// HasUnknownValue reports whether the cluster will get a value at or below path that we cannot see, such
// as that of an unset ${VARIABLE}.
func HasUnknownValue(o *model.Object, path string) bool {
	if o == nil {
		return false
	}
	if anyScalar(o.Follow(path), poolspec.IsUnknownText) {
		return true
	}

	// Reading the manifest may have replaced such a variable by a made-up name, or dropped its field.
	return slices.ContainsFunc(o.Placeholders, func(p model.Placeholder) bool {
		return (p.Use == model.ReplacedByName || p.Use == model.FieldDropped) && model.IsAtOrBelow(p.Field, path)
	})
}

func anyScalar(v model.Value, match func(string) bool) bool {
	return v.Any(func(_ string, field model.Value) bool { return field.IsScalar() && match(field.Text()) })
}
