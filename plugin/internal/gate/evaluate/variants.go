package evaluate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
)

// A chart that no HelmRelease or Application installs is probably installed by a script. So it is rendered
// with its defaults, and again with each file that looks like its values. shop/ with envs/prod.yaml is such a
// variant. If its output shows an edit of envs/prod.yaml, its pools get verdicts, and the file needs no approval.

// variantShowsEdit reports whether a unit of either revision is a variant whose output shows the whole edit of
// its file.
func variantShowsEdit(u *target.Unit) bool {
	variant := u.Variant()
	if variant == nil || !u.InBothRevisions() {
		return false
	}
	inOtherRevision := u.OtherSide
	otherVariant := inOtherRevision.Variant()
	if otherVariant == nil {
		return false
	}

	for _, version := range []*target.Unit{u, inOtherRevision} {
		if !version.Rendered() || !target.HoldsPools(version.Unit, target.OwnsMachines) {
			return false
		}
	}
	// The edit is hidden if both revisions have a value that the chart does not evaluate. One that is
	// unevaluated in only one of them is one that the chart starts or stops reading.
	return !slices.ContainsFunc(variant.Unevaluated, func(value string) bool { return slices.Contains(otherVariant.Unevaluated, value) })
}

func isVariantWith(u *target.Unit, valuesFile string) bool {
	v := u.Variant()
	return v != nil && v.File == valuesFile
}

// evaluatedByVariant reports whether a variant of a chart of either revision shows the edit of a values file.
func (f *gapFinder) evaluatedByVariant(chartUnit *target.Unit, file string) bool {
	for _, u := range f.change.Units.Head {
		if !isVariantWith(u, file) || !variantShowsEdit(u) {
			continue
		}
		if u.File == chartUnit.File || u.BaseVersion().File == chartUnit.File {
			return true
		}
	}
	return false
}
