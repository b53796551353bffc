// Package variables substitutes placeholders such as ${NAME} in objects, as clusterctl or
// Flux would. It works value by value, so that positions stay and every field knows
// which variables it depends on.
package variables

import (
	"cmp"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Scope is what is known about the variables of an object.
type Scope struct {
	// Given are values from the command line or the settings.
	Given map[string]string
	// Flux are the values of a Kustomization's postBuild, nil if there is none.
	Flux map[string]string
	// Complete is true if all sources of Flux are known, so that defaults do apply.
	Complete bool
	// Assumed is true if it is not certain that the Kustomization delivers this object.
	Assumed bool
	// Secret, if set, reports whether the value of a variable came from a Secret.
	Secret func(name, value string) bool
}

const substituteKey = "kustomize.toolkit.fluxcd.io/substitute"

// Fill returns the object with values in place of its placeholders. Those without a value
// stay, except in names and replica counts, where they would only cause errors.
func (s Scope) Fill(o *model.Object) *model.Object {
	if !s.mayHaveVariables(o) || o.Repeated() || Disabled(o) {
		return o
	}
	root := o.Node()
	f := filler{scope: s, object: o}
	f.walk(root, "", "")
	if !f.edited {
		return o
	}
	out := model.NewObject(root, o.Origin)
	out.APIVersion, out.Kind = cmp.Or(out.APIVersion, o.APIVersion), cmp.Or(out.Kind, o.Kind)
	out.Placeholders, out.Sources = f.found, o.Sources
	return out
}

// byFlux reports whether Flux's postBuild substitutes the variables. Otherwise it is only a guess that a
// tool such as clusterctl will.
func (s Scope) byFlux() bool { return s.Flux != nil }

func (s Scope) mayHaveVariables(o *model.Object) bool {
	if !o.Mentions("$") {
		return false
	}
	return s.byFlux() || o.Kind != "Secret" && o.Mentions("${")
}

// Disabled reports whether an object opts out of substitution.
func Disabled(o *model.Object) bool {
	label, _ := o.Label(substituteKey)
	annotation, _ := o.Annotation(substituteKey)
	return label == "disabled" || annotation == "disabled"
}

// lookUp returns a variable's value and where it came from. A value that Flux is known to substitute
// wins over the user's, which is the same in both revisions and would hide a change.
func (s Scope) lookUp(name string) (value string, use model.Use, ok bool) {
	given, isGiven := s.Given[name]
	value, ok = s.Flux[name]
	switch {
	case isGiven && ok && !s.Assumed && given != value:
		return value, model.FluxValueKept, true
	case isGiven:
		return given, model.ValueGiven, true
	case !ok && !s.Complete: // a default applies here, but an unknown source may set the variable
		use = model.DefaultUsed
	case s.Assumed:
		use = model.ValueAssumed
	default:
		use = model.ValueGiven
	}
	return value, use, ok
}
