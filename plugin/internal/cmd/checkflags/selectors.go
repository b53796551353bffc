package checkflags

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/checkrun"
)

// selectors returns one Selector for each selection flag that was given. With a typo such as
// `--namespace prdo`, check would examine nothing. Matches lets it notice that no object matches a flag,
// and Choices returns the values that would match an object, to suggest instead.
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

// namespacesOf returns the namespace whose existence an object proves, if any. An object without
// metadata.namespace inherits --namespace even if that is misspelt, so it counts only if it is a pool
// or Cluster.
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
