package payload

import (
	"cmp"
	"slices"
	"strings"
)

// Inputs are the values from which hash suffixes (the text after the machine configuration) are built:
// the current ones, and those that may have applied when a payload was generated.
type Inputs struct {
	Cluster Cluster
	// Version is the expected release; OtherVersions are tried after it.
	Version       string
	OtherVersions []string
	// Stream is the RHEL stream that the pool asks for.
	Stream string
	// Runc says that the payload selects runc.
	Runc bool
	// OtherPullSecrets and OtherTrustBundles are names the cluster may have
	// used before.
	OtherPullSecrets, OtherTrustBundles []string
}

// Variant is a guess at the suffix with which a payload was hashed. A Secret can be months old, so its
// hash may not follow from today's values: the pull secret may have been renamed since (Inputs), or an
// older build of the operator may have left out the TLS profile (Formula).
type Variant struct {
	Suffix Suffix
	// Formula says what another operator build would do differently.
	Formula []string
	// Inputs says which fields would have had another value.
	Inputs []string
}

// Present reports whether the variant has the current values and the latest formula.
func (v Variant) Present() bool { return len(v.Formula)+len(v.Inputs) == 0 }

// Notes describes all differences in one line.
func (v Variant) Notes() string { return strings.Join(slices.Concat(v.Formula, v.Inputs), "; ") }

// Variants returns the suffixes worth trying, those with the fewest differences first. An error names a
// cluster field that cannot be read.
func Variants(in Inputs) ([]Variant, error) {
	var out []Variant
	for _, version := range slices.Concat([]string{in.Version}, in.OtherVersions) {
		forms, err := globalConfigForms(in.Cluster, version)
		if err != nil {
			return nil, err
		}

		start := Variant{Suffix: Suffix{Version: version, Stream: Stream(in.Stream, version, in.Runc)}}
		if version != in.Version {
			start.Inputs = append(start.Inputs, "version "+version)
		}

		for _, withGlobal := range withGlobalConfigs(start, forms) {
			out = append(out, withNames(withGlobal, in)...)
		}
	}

	slices.SortStableFunc(out, func(a, b Variant) int {
		return cmp.Compare(len(a.Formula)+len(a.Inputs), len(b.Formula)+len(b.Inputs))
	})
	return out, nil
}

// FormulaVariants returns the variants that have the current values, and so differ only in their
// formula.
func FormulaVariants(in Inputs) ([]Variant, error) {
	in.OtherVersions = nil
	in.OtherPullSecrets = nil
	in.OtherTrustBundles = nil
	all, err := Variants(in)
	return slices.DeleteFunc(all, func(v Variant) bool { return len(v.Inputs) > 0 }), err
}

// globalConfigForm is one way in which the cluster configuration may have been hashed. The notes say
// how it differs from the current way.
type globalConfigForm struct {
	text                   string
	formulaNote, inputNote string
}

// globalConfigForms returns the form of the latest operator, those of older ones, and that of a cluster
// without proxy and image configuration.
func globalConfigForms(c Cluster, version string) ([]globalConfigForm, error) {
	elements := ElementsOf(version)
	currentForm, err := c.GlobalConfig(elements)
	if err != nil {
		return nil, err
	}

	list := []globalConfigForm{{text: currentForm}}
	if elements.TLSProfile {
		without, err := c.GlobalConfig(Elements{ProxyStatus: true})
		if err != nil {
			return nil, err
		}
		list = append(list, globalConfigForm{text: without, formulaNote: "no TLS profile in the hash"})
	}

	if withImportMode := withEmptyImportMode(currentForm); withImportMode != currentForm {
		list = append(list, globalConfigForm{text: withImportMode, formulaNote: "an empty imageStreamImportMode in the hash"})
	}

	unconfiguredForm, err := Cluster{}.GlobalConfig(elements)
	if err != nil {
		return nil, err
	}
	if unconfiguredForm != currentForm {
		list = append(list, globalConfigForm{text: unconfiguredForm, inputNote: "no proxy, image or TLS configuration"})
	}
	return list, nil
}

// withEmptyImportMode adds an empty imageStreamImportMode, which operators of early 2025 hashed:
//
//	..."registrySources":{}},"status":{}}
//	..."registrySources":{},"imageStreamImportMode":""},"status":{}}
func withEmptyImportMode(global string) string {
	const field = `"imageStreamImportMode"`
	end := `},"status":{}}` + "\n"
	i := strings.Index(global, `"registrySources"`)
	if i < 0 || strings.Contains(global, field) {
		return global
	}

	j := strings.Index(global[i:], end)
	if j < 0 {
		return global
	}
	return global[:i+j] + "," + field + `:""` + global[i+j:]
}

// withGlobalConfigs returns a variant of v for each form, with and without its RHEL stream.
func withGlobalConfigs(v Variant, forms []globalConfigForm) []Variant {
	var out []Variant
	for _, form := range forms {
		next := v.withFormulaNote(form.formulaNote).withInputNote(form.inputNote)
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
		bundles = append(bundles, "")
	}

	var out []Variant
	for _, pullSecret := range slices.Concat([]string{pull}, in.OtherPullSecrets) {
		for _, bundle := range bundles {
			next := v
			next.Formula, next.Inputs = slices.Clone(v.Formula), slices.Clone(v.Inputs)
			next.Suffix.PullSecret, next.Suffix.TrustBundle = pullSecret, bundle
			if pullSecret != pull {
				next.Inputs = append(next.Inputs, "pull secret "+pullSecret)
			}
			if bundle != trust {
				next.Inputs = append(next.Inputs, "trust bundle "+cmp.Or(bundle, "(none)"))
			}
			out = append(out, next)
		}
	}
	return out
}

// withFormulaNote returns a copy of v with another difference in its formula. It ignores an empty note.
func (v Variant) withFormulaNote(note string) Variant {
	v.Formula = cloneWithNote(v.Formula, note)
	return v
}

// withInputNote returns a copy of v with another difference in its inputs. It ignores an empty note.
func (v Variant) withInputNote(note string) Variant {
	v.Inputs = cloneWithNote(v.Inputs, note)
	return v
}

func cloneWithNote(notes []string, note string) []string {
	if note == "" {
		return notes
	}
	return append(slices.Clone(notes), note)
}

// Fit returns the first variant that turns the hash of the MachineConfig text into the full hash.
func Fit(full, config Hash, variants []Variant) (Variant, bool) {
	i := slices.IndexFunc(variants, func(v Variant) bool { return v.Suffix.Full(config) == full })
	if i < 0 {
		return Variant{}, false
	}
	return variants[i], true
}

// FormulaOnly reports whether two full hashes can come from the same MachineConfig text and inputs
// under different formulas. It returns the variant of the older hash.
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
