// Package argoignore reads Argo CD's ignoreDifferences rules, and decides which objects they select.
package argoignore

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/argoglob"
)

// Rule names fields that Argo CD leaves out when it compares some objects with git.
type Rule struct {
	// Group and Kind are glob patterns. An empty Name or Namespace matches any.
	Group     string `json:"group"`
	Kind      string `json:"kind"`
	Name      string `json:"name"`
	Namespace string `json:"namespace"`

	JSONPointers          []string `json:"jsonPointers"`
	JQPathExpressions     []string `json:"jqPathExpressions"`
	ManagedFieldsManagers []string `json:"managedFieldsManagers"`
}

// Read reads an entry of an Application's spec.ignoreDifferences. Like the API server, and unlike
// encoding/json, it drops a key whose case is wrong.
func Read(entry model.Value) Rule {
	return Rule{
		Group:                 entry.Find("group").Text(),
		Kind:                  entry.Find("kind").Text(),
		Name:                  entry.Find("name").Text(),
		Namespace:             entry.Find("namespace").Text(),
		JSONPointers:          manifest.StringItems(entry.Find("jsonPointers")),
		JQPathExpressions:     manifest.StringItems(entry.Find("jqPathExpressions")),
		ManagedFieldsManagers: manifest.StringItems(entry.Find("managedFieldsManagers")),
	}
}

// Selects reports whether the rule applies to an object.
func (r Rule) Selects(ref model.Reference) bool {
	if r.Name != "" && r.Name != ref.Name {
		return false
	}
	if r.Namespace != "" && r.Namespace != ref.Namespace {
		return false
	}
	// A malformed pattern selects nothing, so that it cannot hide an edit.
	matchesGroup, _ := argoglob.Match(r.Group, ref.Group)
	matchesKind, _ := argoglob.Match(r.Kind, ref.Kind)
	return matchesGroup && matchesKind
}
