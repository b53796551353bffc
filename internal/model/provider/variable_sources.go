package provider

import (
	"maps"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// variablesFrom says from which ConfigMaps and Secrets some kinds take the variables of a Terraform module:
//
//	variablesFrom:
//	- configMapRef: {name: workers-settings}
//	  optional: true
type variablesFrom struct {
	// Applied are the kinds whose module is applied again when a variable changes. ReadOnce are those
	// of single machines, which keep the variables that they were created with.
	Applied  []string `json:"applied"`
	ReadOnce []string `json:"readOnce"`
	// Field is the list of sources, and References maps the keys of its items to the kinds that they name.
	Field      string            `json:"field"`
	References map[string]string `json:"references"`
	// Label must be "true" on a source, or the provider treats the source as missing.
	Label string `json:"label"`
}

// VariableSource is a ConfigMap or Secret of which each key is a variable of a Terraform module.
type VariableSource struct {
	ContentReference
	// Optional is false if the module is not applied while the source is missing.
	Optional bool
}

// VariableSources lists the sources that an object of the given kind names.
func VariableSources(kind string, read Reader) []VariableSource {
	from := requirements().Variables
	if !slices.Contains(from.Applied, kind) && !slices.Contains(from.ReadOnce, kind) {
		return nil
	}
	var out []VariableSource
	for _, item := range valuesAt(read, joinFields(SpecOf(kind), from.Field+".*")) {
		for _, key := range slices.Sorted(maps.Keys(from.References)) {
			if name := stringAt(item.value, key+".name"); name != "" {
				ref := ContentReference{Kind: from.References[key], Name: name, Field: item.field + "." + key}
				out = append(out, VariableSource{ContentReference: ref, Optional: valueAt(item.value, "optional") == true})
			}
		}
	}
	return out
}

// AppliesVariables reports whether an edit of a kind's variables reaches what already runs.
func AppliesVariables(kind string) bool {
	return slices.Contains(requirements().Variables.Applied, kind)
}

// AppliedVariableSources lists the sources whose edit makes the provider apply the module of o again. o may be nil.
func AppliedVariableSources(o *model.Object) []VariableSource {
	if o == nil || !AppliesVariables(o.Kind) {
		return nil
	}
	return VariableSources(o.Kind, manifestReader(o))
}

// PatchesVariableSources reports whether a patch of a ClusterClass may name such a source. Its name may
// differ for each Cluster.
func PatchesVariableSources(class *model.Object) bool {
	omitNothing := func(string, model.Value) bool { return false }
	return slices.ContainsFunc(model.ValuesAt(class.Value, []string{"spec", "patches", "*", "definitions", "*"}), func(patch model.Value) bool {
		return AppliesVariables(patch.Find("selector", "kind").Text()) && strings.Contains(patch.Canonical(omitNothing), requirements().Variables.Field)
	})
}

// VariablesLabel is the label that must be "true" on a source of variables.
func VariablesLabel() string { return requirements().Variables.Label }
