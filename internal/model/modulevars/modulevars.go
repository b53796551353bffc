// Package modulevars compares the ConfigMaps and Secrets from which the Terraform provider takes the variables
// of a module. It applies the module as soon as one changes, although no manifest of the pool does:
//
//	kind: TerraformMachinePool                               kind: ConfigMap
//	spec: {variablesFrom: [{configMapRef: {name: size}}]}    metadata: {name: size, labels: {captf.io/variables: "true"}}
//	                                                         data: {flavor: large}
//
// A source may also be given as the SealedSecret or ExternalSecret that makes it.
package modulevars

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/ownership"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Edit is a field of a source that is added, changed or removed. Either value may be absent.
type Edit struct {
	Key      string
	Old, New model.Value
}

// Edits lists the differences between two versions of a source that may give the module other variables.
// It leaves out what only seems to differ, because the old version comes from a cluster.
func Edits(old, changed *model.Object) []Edit {
	if old == changed {
		return nil
	}
	before, after := variablesOf(old), variablesOf(changed)
	keys := lists.SortedKeyUnion(before, after)

	var edits []Edit
	for _, key := range keys {
		from, to := before[key], after[key]
		switch {
		case from.at.Exists() == to.at.Exists() && from.text == to.text:
		case ownership.IsFromCluster(old) && (from.differsWhenStored || to.differsWhenStored):
		case !to.at.Exists() && !removesKey(old, changed, key):
		default:
			edits = append(edits, Edit{Key: key, Old: from.at, New: to.at})
		}
	}

	gainsLabel := !HasLabel(old) && HasLabel(changed)
	if len(keys) > 0 && (gainsLabel || LosesLabel(old, changed)) {
		edits = append(edits, Edit{Key: provider.VariablesLabel(), Old: labelOf(old), New: labelOf(changed)})
	}
	return edits
}

// IsEmpty reports whether a source shows no variable.
func IsEmpty(o *model.Object) bool { return len(variablesOf(o)) == 0 }

// HasLabel reports whether a source has the label without which the provider treats it as missing.
func HasLabel(o *model.Object) bool {
	value := poolspec.Text(labelOf(o))
	return value == "true" || model.ContainsVariable(value)
}

// LosesLabel reports whether applying changed takes that label away. A label that somebody has set by hand stays.
func LosesLabel(old, changed *model.Object) bool {
	if !HasLabel(old) || HasLabel(changed) {
		return false
	}
	return labelOf(changed).Exists() || ownership.Removes(old, changed, "metadata", "labels", provider.VariablesLabel())
}

func labelOf(o *model.Object) model.Value {
	metadata := o.Find("metadata")
	if kinds.MakesSecret(o.GroupKind()) {
		// An ExternalSecret without a template passes on its own labels.
		metadata = cmp.Or(o.Find("spec", "template", "metadata"), o.Find("spec", "target", "template", "metadata"), metadata)
	}
	return metadata.Find("labels", provider.VariablesLabel())
}

// variable is one key of a source.
type variable struct {
	at model.Value
	// text changes with the value. It may be secret.
	text string
	// differsWhenStored is true if a cluster has another text even without an edit, as for an encrypted value.
	differsWhenStored bool
}

var dataSections = []string{"data", "binaryData", "stringData"}

// variablesOf returns the variables by key. The spec of a SealedSecret or ExternalSecret counts as a single one.
func variablesOf(o *model.Object) map[string]variable {
	if kinds.MakesSecret(o.GroupKind()) {
		const anyKey = ""
		return map[string]variable{"spec": {at: o.Find("spec"), text: kinds.RecipeOfKey(o, anyKey), differsWhenStored: true}}
	}
	variables := map[string]variable{}
	for _, section := range dataSections {
		for key, at := range o.Find(section).Fields() {
			text, isText := kinds.ValueOfKey(o, key)
			if !isText {
				text = at.Text()
			}
			variables[key] = variable{at: at, text: text, differsWhenStored: poolspec.IsUnknownText(text)}
		}
	}
	return variables
}

func removesKey(old, changed *model.Object, key string) bool {
	return slices.ContainsFunc(dataSections, func(section string) bool { return ownership.Removes(old, changed, section, key) })
}
