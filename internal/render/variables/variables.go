// Package variables substitutes placeholders such as ${NAME} in objects, as clusterctl or
// Flux would. It works value by value, so that positions stay and every field knows
// which variables it depends on.
package variables

import (
	"cmp"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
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
	filled := s.fill(o)
	if len(model.Disputes(o)) == 0 {
		return filled
	}
	filledForKubectl := s.fill(manifest.AsKubectlReads(o))
	return model.WithDisputes(filled, lists.Map(model.Disputes(o), func(d model.Dispute) model.Dispute {
		return model.Dispute{Keys: d.Keys, Kustomize: manifest.ValueAt(filled.Value, d.Keys), Kubectl: manifest.ValueAt(filledForKubectl.Value, d.Keys)}
	}))
}

func (s Scope) fill(o *model.Object) *model.Object {
	hasDuplicateKeys := o.Repeated()
	if !s.mayHaveVariables(o) || hasDuplicateKeys || Disabled(o) {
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
	if s.byFlux() {
		return true
	}
	return o.Kind != "Secret" && o.Mentions("${")
}

// Disabled reports whether an object opts out of substitution.
func Disabled(o *model.Object) bool {
	label, _ := o.Label(substituteKey)
	annotation, _ := o.Annotation(substituteKey)
	return label == "disabled" || annotation == "disabled"
}

// lookUp returns a variable's value, and how far reports can trust the result. If isSet is false, the
// default in ${NAME:=default} applies.
func (s Scope) lookUp(name string) (value string, use model.Use, isSet bool) {
	userValue, setByUser := s.Given[name]
	fluxValue, setByFlux := s.Flux[name]
	certainlySetByFlux := setByFlux && !s.Assumed
	switch {
	case setByUser && certainlySetByFlux && userValue != fluxValue:
		// The user's value is the same in both revisions, and would hide an edit of the Kustomization.
		return fluxValue, model.FluxValueKept, true
	case setByUser:
		return userValue, model.ValueGiven, true
	case !setByFlux && !s.Complete:
		return "", model.DefaultUsed, false // an unknown source may set the variable
	case s.Assumed:
		return fluxValue, model.ValueAssumed, setByFlux
	}
	// Flux sets the variable, or nothing does. Then even the default is as certain as a given value.
	return fluxValue, model.ValueGiven, setByFlux
}
