package checkflags

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/checkrun"
)

// selectors lists the given flags of the selection, which Complete has validated.
func (f *Flags) selectors() []checkrun.Selector {
	var out []checkrun.Selector
	if namespace := f.Input.SelectedNamespace(); namespace != "" {
		matches := func(o *model.Object) bool { return slices.Contains(namespacesOf(o), namespace) }
		out = append(out, checkrun.Selector{Flag: "--namespace", Value: namespace, Matches: matches, Choices: namespacesOf})
	}
	if text, matches := f.Input.ByLabel(); matches != nil {
		out = append(out, checkrun.Selector{Flag: "--selector", Value: text, Matches: matches, Choices: poolLabels})
	}
	if text, matches := f.Input.ByField(); matches != nil {
		out = append(out, checkrun.Selector{Flag: "--field-selector", Value: text, Matches: matches, Choices: poolFields})
	}
	return out
}

// namespacesOf are those that an object shows to exist. An object without one is given that of
// --namespace, however it is spelt, so of these only pools and Clusters count.
func namespacesOf(o *model.Object) []string {
	switch {
	case manifest.IsNamespace(o.GroupKind()):
		return []string{o.Name}
	case o.Find("metadata", "namespace").Text() != "", kinds.OwnsMachines(o.GroupKind()):
		return []string{o.Namespace}
	}
	return nil
}

func poolLabels(o *model.Object) []string {
	if !kinds.OwnsMachines(o.GroupKind()) {
		return nil
	}

	var out []string
	for key, value := range o.Get("metadata", "labels").Fields() {
		out = append(out, key+"="+value.Text())
	}
	return out
}

func poolFields(o *model.Object) []string {
	if !kinds.OwnsMachines(o.GroupKind()) {
		return nil
	}
	return []string{"metadata.name=" + o.Name, "metadata.namespace=" + o.Namespace}
}
