package compare

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// patchLiterals are the fixed texts that patches can put into a Cluster's templates. If a patch changes
// from {{ .builtin.cluster.name }} to "prod", all Clusters roll except the one named prod. So a pool or
// Cluster whose name is among these texts cannot share a verdict.
type patchLiterals []string

func (t *topology) patchLiterals(usage builtinUsage) patchLiterals {
	if !usage.writesName {
		return nil
	}
	var out patchLiterals
	var clusterValues strings.Builder
	for _, state := range []*topologyState{&t.before, &t.after} {
		if state.hasClass() {
			out = append(out, state.blueprint.literals())
			collectLiterals(&clusterValues, state.cluster.Get("spec", "topology"), false)
		}
	}
	return append(out, clusterValues.String())
}

func (l patchLiterals) contain(name string) bool {
	return slices.ContainsFunc(l, func(text string) bool { return strings.Contains(text, name) })
}

func (b *blueprint) classLiterals() string {
	var out strings.Builder
	for _, other := range b.classAndTemplates {
		collectLiterals(&out, other.Get("spec"), false)
	}
	return out.String()
}

// valueFields are the fields whose content can reach a generated template.
var valueFields = []string{"value", "default", "template"}

// collectLiterals writes the keys and scalars below any of the valueFields. inValue is true if v is already
// below one.
func collectLiterals(out *strings.Builder, v model.Value, inValue bool) {
	if inValue && v.IsScalar() {
		out.WriteString(v.Text() + "\n")
	}
	for key, field := range v.Fields() {
		if inValue {
			out.WriteString(key + "\n")
		}
		collectLiterals(out, field, inValue || slices.Contains(valueFields, key))
	}
	for _, item := range v.Items() {
		collectLiterals(out, item, inValue)
	}
}
