package payload

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Variants lists the ways in which the HyperShift operator may have computed the hash in the name of a
// NodePool's Secret, such as token-workers-c3481e6f. It hashes the nodes' MachineConfigs and a Suffix:
//
//	FNV(MachineConfig text + version + pull secret name + trust bundle name + cluster config + RHEL stream)
//
// A Secret can be months old, so today's suffix may not reproduce its hash. Each Variant is a guess at the
// suffix of that time, with notes on how it differs from today's:
//
//	(no notes)                  today's values, and the latest operator
//	pull secret old-pull        a value has changed since
//	no TLS profile in the hash  an older operator had another formula
//
// Those with the fewest notes come first. An error names a field of the HostedCluster that cannot be read.
func Variants(in Inputs) ([]Variant, error) {
	var out []Variant
	for _, version := range slices.Concat([]string{in.Version}, in.OtherVersions) {
		forms, err := globalConfigForms(in.Cluster, version)
		if err != nil {
			return nil, err
		}

		start := Variant{Suffix: in.Suffix(version)}
		if version != in.Version {
			start = start.withValueNote("version " + version)
		}

		for _, withGlobal := range withGlobalConfigs(start, forms) {
			out = append(out, withNames(withGlobal, in)...)
		}
	}

	slices.SortStableFunc(out, func(a, b Variant) int {
		return cmp.Compare(a.noteCount(), b.noteCount())
	})
	return out, nil
}

// Variant is one guess at the suffix.
type Variant struct {
	Suffix Suffix
	// Formula has the notes on what an older operator hashed differently.
	Formula []string
	// Inputs has the notes on values that have changed since.
	Inputs []string
}

func (v Variant) noteCount() int { return len(v.Formula) + len(v.Inputs) }

// Present reports whether the variant has the current values and the latest formula.
func (v Variant) Present() bool { return v.noteCount() == 0 }

// Notes describes all differences in one line.
func (v Variant) Notes() string { return strings.Join(slices.Concat(v.Formula, v.Inputs), "; ") }

// FormulaVariants returns the variants that have the current values, and so differ only in their
// formula.
func FormulaVariants(in Inputs) ([]Variant, error) {
	in.OtherVersions = nil
	in.OtherPullSecrets = nil
	in.OtherTrustBundles = nil
	all, err := Variants(in)
	return slices.DeleteFunc(all, func(v Variant) bool { return len(v.Inputs) > 0 }), err
}

// withGlobalConfigs returns a variant of v for each form, with and without its RHEL stream.
func withGlobalConfigs(v Variant, forms []globalConfigForm) []Variant {
	var out []Variant
	for _, form := range forms {
		next := v.withFormulaNote(form.formulaNote).withValueNote(form.valueNote)
		next.Suffix.GlobalConfig = form.text
		out = append(out, next)
		if next.Suffix.Stream != "" {
			older := next.withFormulaNote("no RHEL stream in the hash")
			older.Suffix.Stream = ""
			out = append(out, older)
		}
	}
	return out
}

// withNames returns a variant of v for each combination of pull secret and trust bundle name.
func withNames(v Variant, in Inputs) []Variant {
	pull := in.Cluster.PullSecret()
	trust := in.Cluster.TrustBundle()
	bundles := slices.Concat([]string{trust}, in.OtherTrustBundles)
	if trust != "" {
		bundles = append(bundles, "") // the cluster may have had none
	}

	var out []Variant
	for _, pullSecret := range slices.Concat([]string{pull}, in.OtherPullSecrets) {
		for _, bundle := range bundles {
			next := v
			next.Formula, next.Inputs = slices.Clone(v.Formula), slices.Clone(v.Inputs)
			next.Suffix.PullSecret, next.Suffix.TrustBundle = pullSecret, bundle
			if pullSecret != pull {
				next = next.withValueNote("pull secret " + pullSecret)
			}
			if bundle != trust {
				next = next.withValueNote("trust bundle " + cmp.Or(bundle, "(none)"))
			}
			out = append(out, next)
		}
	}
	return out
}

// withFormulaNote returns a copy of v with a note on an older formula. It ignores an empty note.
func (v Variant) withFormulaNote(note string) Variant {
	v.Formula = cloneWithNote(v.Formula, note)
	return v
}

// withValueNote returns a copy of v with a note on a changed value. It ignores an empty note.
func (v Variant) withValueNote(note string) Variant {
	v.Inputs = cloneWithNote(v.Inputs, note)
	return v
}

func cloneWithNote(notes []string, note string) []string {
	if note == "" {
		return notes
	}
	return append(slices.Clone(notes), note)
}

// Fit returns the first variant that reproduces full, the hash in a Secret's name. config is the hash of the
// MachineConfig text alone. An FNV hash can be continued with more text, so the text itself is not needed.
func Fit(full, config Hash, variants []Variant) (Variant, bool) {
	return lists.Find(variants, func(v Variant) bool { return v.Suffix.Full(config) == full })
}

// FormulaOnly reports whether a hash changed only because an operator upgrade changed the formula, and
// returns the variant of the older hash. FNV can also be run backwards: if stripping a different suffix from
// each hash leaves the same value, the MachineConfig text is the same. variants come from FormulaVariants.
func FormulaOnly(older, newer Hash, variants []Variant) (Variant, bool) {
	for _, newerVariant := range variants {
		for _, olderVariant := range variants {
			if olderVariant.Suffix != newerVariant.Suffix && SameConfig(older, olderVariant.Suffix, newer, newerVariant.Suffix) {
				return olderVariant, true
			}
		}
	}
	return Variant{}, false
}
