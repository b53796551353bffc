package target

import (
	"slices"
)

// A chart that no HelmRelease or Application installs is probably installed by a script. So it is rendered
// with its defaults, and again with each file that looks like its values. shop/ with envs/prod.yaml is such a
// variant. If its output shows an edit of envs/prod.yaml, its pools get verdicts, and the file needs no approval.

// VariantShowsEdit reports whether a unit of either revision is a variant whose output shows the whole edit of
// its file.
func (u *Unit) VariantShowsEdit() bool {
	variant := u.Variant()
	if variant == nil || !u.InBothRevisions() {
		return false
	}
	inOtherRevision := u.OtherSide
	otherVariant := inOtherRevision.Variant()
	if otherVariant == nil {
		return false
	}

	for _, version := range []*Unit{u, inOtherRevision} {
		if !version.Rendered() || !HoldsPools(version.Unit, OwnsMachines) {
			return false
		}
	}
	// The edit is hidden if both revisions have a value that the chart does not evaluate. One that is
	// unevaluated in only one of them is one that the chart starts or stops reading.
	return !slices.ContainsFunc(variant.Unevaluated, func(value string) bool { return slices.Contains(otherVariant.Unevaluated, value) })
}

// IsVariantWith reports whether the unit is a variant that was rendered with a file.
func (u *Unit) IsVariantWith(valuesFile string) bool {
	v := u.Variant()
	return v != nil && v.File == valuesFile
}
